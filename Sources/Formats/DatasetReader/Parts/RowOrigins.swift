internal import QuorumCore

/// Where some rows of a split stand in the whole split, and in its files. Each array has one element per row.
package struct RowOrigins: Codable, Sendable {
    /// A row's ordinal follows from its number only if no row of its file is missing, or parts hold consecutive rows.
    static let reorderingNote: Message =
        "the rows of a file were shuffled among the parts, so they are ordered by part instead of as in the file"

    /// The index among all rows of the split, in ascending order.
    var ordinals: [Int] = []
    /// An index into the split's files; 0 if it has none.
    var files: [Int32] = []
    /// The 0-based row in the file.
    var rows: [Int] = []
    /// The index in the input of the map task that read the row.
    var inputRows: [Int] = []

    func taking(_ taken: [Int]) -> RowOrigins {
        RowOrigins(
            ordinals: taken.map { ordinals[$0] }, files: taken.map { files[$0] }, rows: taken.map { rows[$0] },
            inputRows: taken.map { inputRows[$0] })
    }

    mutating func append(_ other: RowOrigins) {
        ordinals += other.ordinals
        files += other.files
        rows += other.rows
        inputRows += other.inputRows
    }

    /// - Complexity: O(log *n*).
    func row(withOrdinal ordinal: Int) -> Int? {
        var (low, high) = (0, ordinals.count)
        while low < high {
            let middle = (low + high) / 2
            if ordinals[middle] < ordinal { low = middle + 1 } else { high = middle }
        }
        return low < ordinals.count && ordinals[low] == ordinal ? low : nil
    }
}
