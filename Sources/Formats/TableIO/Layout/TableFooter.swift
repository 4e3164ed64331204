/// Detects trailing rows that are not data: a totals row, then footnotes such as `Source: harbour office`.
struct TableFooter {
    /// The number of trailing rows to inspect.
    static let rowCount = 30

    let noteCount: Int
    /// The number of empty rows at the end, below any totals.
    let emptyCount: Int
    let hasTotals: Bool

    /// - Parameter rows: the last rows of a multi-column table, with nulls as empty strings.
    init(_ rows: [[String]]) {
        noteCount = Self.noteCount(rows)
        emptyCount = rows.dropLast(noteCount).reversed().prefix { $0.allSatisfy(\.isEmpty) }.count
        let data = rows.dropLast(noteCount + emptyCount)
        hasTotals =
            data.count > 1 && Self.isTotal(data[data.count - 1], after: data[data.count - 2])
            && data[0].indices.contains { column in
                Self.mayBeSum(data[data.count - 1][column], of: data.dropLast().map { $0[column] })
            }
    }

    // MARK: - Notes

    /// The number of trailing rows from the first footnote on, including blank rows just above it.
    private static func noteCount(_ rows: [[String]]) -> Int {
        // A cell that starts with a space continues a sentence that was split at a comma.
        guard let end = rows.lastIndex(where: { $0[1...].contains { !$0.isEmpty && !$0.hasPrefix(" ") } }),
            rows[...end].allSatisfy({ $0.count { !$0.isEmpty } > 1 })
        else { return 0 }
        let names = rows[...end].map { $0[0] }
        guard var first = rows[(end + 1)...].firstIndex(where: { isNote($0[0], below: names) }) else { return 0 }
        while rows[first - 1].allSatisfy(\.isEmpty) { first -= 1 }
        return rows.count - first
    }

    /// Whether `text` differs from the row labels above it: it starts with a footnote symbol, or it is a sentence or
    /// has a colon while they are short names.
    private static func isNote(_ text: String, below names: [String]) -> Bool {
        guard let symbol = text.first else { return false }
        if "*†‡§¹²³©(".contains(symbol) { return !names.contains { $0.first == symbol } }
        func wordCount(_ text: String) -> Int { text.split(separator: " ").count }
        func hasColon(_ text: String) -> Bool { text.contains(": ") || text.contains("：") }
        let maxWords = names.map(wordCount).max() ?? 0
        return maxWords < 6
            && (hasColon(text) && !names.contains(where: hasColon) || wordCount(text) > 2 * max(maxWords, 2))
    }

    // MARK: - Totals

    private static let totalLabels: Set<String> = [
        "total", "totals", "grand total", "sum", "overall total", "gesamt", "summe", "insgesamt", "totale", "totaal",
        "total général", "suma", "итого", "合計", "总计", "合计",
    ]

    /// Only the last rows are at hand, so a total is ruled out only if it is less than they add up to.
    private static func mayBeSum(_ total: String, of cells: [String]) -> Bool {
        guard CellKind(total) == .number else { return false }
        let numbers = cells.filter { CellKind($0) == .number }
        // A point may separate decimals or thousands.
        return [".", ""].contains { point in
            let terms = numbers.compactMap { Double($0.replacing(".", with: point)) }
            guard let sum = Double(total.replacing(".", with: point)), terms.count == numbers.count,
                terms.allSatisfy({ $0 >= 0 })
            else { return true }
            // Subtotals count every row a second time, and the terms may be rounded.
            return sum >= 0.45 * terms.reduce(0, +)
        }
    }

    /// Whether the last row is labeled as a total and otherwise has only numbers.
    private static func isTotal(_ last: [String], after row: [String]) -> Bool {
        func isNamedTotal(_ row: [String]) -> Bool {
            let label = row.first { !$0.isEmpty }?.lowercased() ?? ""
            return totalLabels.contains(label.last == ":" ? String(label.dropLast()) : label)
        }
        let values = last.drop { $0.isEmpty }.dropFirst().filter { !$0.isEmpty }
        return isNamedTotal(last) && !isNamedTotal(row) && !values.isEmpty
            && values.allSatisfy { CellKind($0) == .number }
    }
}
