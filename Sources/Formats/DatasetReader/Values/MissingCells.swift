internal import TableIO

/// Marks text cells as null if they are empty or match a missing-value marker found in the dataset's numeric columns.
struct MissingCells: Codable {
    private let words: Set<[UInt8]>
    private let maxLength: Int
    /// CSV cannot distinguish an empty string from a null.
    private let emptyIsMissing: Bool

    /// - Parameter words: the markers found in numeric and date columns.
    init(words: Set<[UInt8]>, emptyIsMissing: Bool) {
        self.words = words.filter { !$0.isEmpty && $0.withUnsafeBytes { MissingMarker($0)?.spreadsToText == true } }
        maxLength = self.words.map(\.count).max() ?? 0
        self.emptyIsMissing = emptyIsMissing
    }

    func without(_ values: Set<String>) -> MissingCells {
        MissingCells(words: words.subtracting(values.map { Array($0.utf8) }), emptyIsMissing: emptyIsMissing)
    }

    /// Whether `marked` applies to a table's column and could change it.
    func mayMark(_ lengths: @autoclosure () -> CellLengths) -> Bool {
        // If the column contains `+`, then `-` is a value too.
        maxLength > 0 ? !lengths().hasPlus : emptyIsMissing && lengths().hasEmpty
    }

    /// The column with matching cells set to null, or nil if nothing changes.
    func marked(_ column: Column) -> Column? {
        guard case .utf8(let text) = column.storage else { return nil }
        var missingRows: [Int] = []
        var isInitial = [Bool](repeating: false, count: 256)
        for word in words { isInitial[Int(word[0])] = true }
        text.withCells { cells in
            for row in 0..<text.count {
                let cell = cells[row]
                guard cell.count <= maxLength, !column.isNull(row) else { continue }
                if cell.isEmpty {
                    if emptyIsMissing { missingRows.append(row) }
                } else if isInitial[Int(cell[0])],
                    words.contains(where: { word in word.withUnsafeBytes { $0.hasBytes(of: cell) } })
                {
                    missingRows.append(row)
                }
            }
        }
        return missingRows.isEmpty ? nil : column.nulling(missingRows)
    }
}
