internal import DatasetReader
internal import TableIO

/// The texts that the search for paraphrases compares by their words, if those of all rows are too many.
///
/// The tables share the limit evenly, so that small held-out splits are complete. A text's hash decides whether it is
/// taken, so the choice does not depend on the order of the rows.
struct ComparedTexts {
    /// Only the first words of a text are compared, which take about this much.
    private static let maxCountedBytes = 4096

    /// The chosen rows of each table, in ascending order.
    let rows: [[Int]]

    /// Fails if all texts are within the limit.
    init?(of texts: [Column], maxBytes: Int, threads: Int) {
        let sizes = texts.map { column in
            let bounds = column.asText().bounds
            return zip(bounds, bounds.dropFirst()).reduce(0) { $0 + min($1.1 - $1.0, Self.maxCountedBytes) }
        }
        guard sizes.reduce(0, +) > maxBytes else { return nil }
        var rows = texts.map { Array(0..<$0.count) }
        var remaining = maxBytes
        for (done, table) in sizes.indices.sorted(by: { sizes[$0] < sizes[$1] }).enumerated() {
            let allowed = min(sizes[table], remaining / (sizes.count - done))
            remaining -= allowed
            guard allowed < sizes[table] else { continue }
            let bound = Double(allowed) / Double(sizes[table]) * 0x1p64
            let hashes = OrderedTexts.hashes(texts[table], threads: threads)
            rows[table].removeAll { Double(hashes[$0]) > bound }
        }
        self.rows = rows
    }
}
