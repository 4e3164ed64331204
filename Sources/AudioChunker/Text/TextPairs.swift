import Documents
import QuorumCore

/// The text pairs in a table's columns `a` and `b`, each with an optional prompt.
struct TextPairs {
    struct Pair {
        let row: Int
        let a: OffsetText
        let b: OffsetText
        /// The prompt that both texts respond to.
        let text: OffsetText?

        /// The byte range in the file that covers these cells.
        var bytes: Range<Int> {
            let cells = [a, b] + (text.map { [$0] } ?? [])
            let start = cells.map { $0.fileOffset(0) }.min() ?? 0
            return start..<max(cells.map { $0.fileOffset($0.bytes.count) }.max() ?? 0, start + 1)
        }
    }

    let pairs: [Pair]

    /// - Parameter column: The prompt column. If nil, `text` is used if it exists.
    /// - Parameter cells: Returns a column's cells with their row numbers.
    /// - Throws: `ChunkingError` if either text of a pair is missing or blank.
    init(
        name: String, column: String?,
        cells: (String) throws(ChunkingError) -> [(row: Int, text: OffsetText)]
    ) throws(ChunkingError) {
        let first = Self.byRow(try cells("a"))
        let second = Self.byRow(try cells("b"))
        let prompts =
            if let column {
                Self.byRow(try cells(column))
            } else {
                // The default prompt column is optional.
                Self.byRow((try? cells(TextJob.defaultColumn)) ?? [])
            }
        var pairs: [Pair] = []
        for row in Set(first.keys).union(second.keys).union(prompts.keys).sorted() {
            guard let a = first[row], Self.isPresent(a) else { throw Self.missing("a", row, name) }
            guard let b = second[row], Self.isPresent(b) else { throw Self.missing("b", row, name) }
            pairs.append(Pair(row: row, a: a, b: b, text: prompts[row]))
        }
        self.pairs = pairs
    }

    private static func byRow(_ cells: [(row: Int, text: OffsetText)]) -> [Int: OffsetText] {
        Dictionary(cells.map { ($0.row, $0.text) }, uniquingKeysWith: { first, _ in first })
    }

    private static func isPresent(_ text: OffsetText) -> Bool { !text.bytes.allSatisfy(\.isBlank) }

    private static func missing(_ column: String, _ row: Int, _ name: String) -> ChunkingError {
        ChunkingError(
            .notText, path: name, "row \(row) has no text in column \(column)",
            remedy: "put the two texts of each pair in columns a and b")
    }
}
