internal import QuorumCore

/// Sample rows with each cell classified, for layout detection.
struct CellGrid {
    let rows: [[String]]
    let kinds: [[CellKind]]
    /// The most common row length.
    let width: Int

    /// - Parameter rows: non-blank rows. Their cells are trimmed.
    init(_ rows: [[String]]) {
        self.rows = rows.map { $0.map(Self.trimmed) }
        kinds = self.rows.map { $0.map(CellKind.init) }
        var counts: [Int: Int] = [:]
        for row in rows { counts[row.count, default: 0] += 1 }
        width = counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? 0
    }

    func cell(_ row: Int, _ column: Int) -> String { column < rows[row].count ? rows[row][column] : "" }

    func kind(_ row: Int, _ column: Int) -> CellKind { column < kinds[row].count ? kinds[row][column] : .empty }

    func filledCount(_ row: Int) -> Int { kinds[row].count { $0 != .empty } }

    /// Whether at least 90% of a column's values, starting at `row`, are numbers.
    func isNumeric(_ column: Int, from row: Int) -> Bool {
        var (numbers, others) = (0, 0)
        for row in row..<max(row, rows.count) {
            switch kind(row, column) {
            case .number: numbers += 1
            case .text: others += 1
            case .empty, .missing: break
            }
        }
        return numbers > 0 && numbers >= others * 9
    }

    /// Whether all of a column's values, starting at `row`, are short codes such as `A11`.
    func hasCodes(_ column: Int, from row: Int) -> Bool {
        (row..<max(row, rows.count)).allSatisfy { row in
            let cell = cell(row, column)
            return cell.utf8.count < 9 && cell.utf8.contains(where: \.isASCIIDigit)
        }
    }

    /// Whether `row` has only text or blanks in the numeric columns. The data starts at `first`, by default the next
    /// row.
    func isTextOverNumbers(_ row: Int, from first: Int? = nil) -> Bool {
        let columns = (0..<width).filter { isNumeric($0, from: first ?? row + 1) }
        return columns.contains { kind(row, $0) == .text }
            && columns.allSatisfy { kind(row, $0) == .text || kind(row, $0) == .empty }
    }

    func isEmpty(_ column: Int, from row: Int) -> Bool {
        (row..<max(row, rows.count)).allSatisfy { kind($0, column) == .empty }
    }

    private static func trimmed(_ cell: String) -> String {
        guard cell.first?.isWhitespace == true || cell.last?.isWhitespace == true else { return cell }
        let start = cell.drop { $0.isWhitespace }
        guard let last = start.lastIndex(where: { !$0.isWhitespace }) else { return "" }
        return String(start[...last])
    }
}
