internal import SemanticSimilarity
package import TableIO

/// The long texts of some columns in lexical order, where those that begin alike are neighbours.
///
/// An embedding model reads only the start of a text, so a long opening can hide all that tells texts apart.
package struct SharedOpenings {
    private struct Text {
        let bytes: [UInt8]
        /// Counted through all columns.
        let rows: [Int]

        func sharedLength(with other: Text) -> Int {
            let both = min(bytes.count, other.bytes.count)
            return (0..<both).first { bytes[$0] != other.bytes[$0] } ?? both
        }
    }

    /// About 50 tokens, which every model reads with room to spare.
    private static let minBytes = 200
    /// Texts that differ in fewer bytes are near duplicates, which other checks report.
    private static let minDifferentBytes = 20

    private let columns: [Column]
    private let texts: [Text]

    package init(_ columns: [Column]) {
        var rows: [[UInt8]: [Int]] = [:]
        let cells = columns.lazy.flatMap { column in (0..<column.count).lazy.map(column.text) }
        for (row, text) in cells.enumerated() {
            if let text, text.utf8.count > Self.minBytes { rows[Array(text.utf8), default: []].append(row) }
        }
        self.columns = columns
        texts = rows.map(Text.init).sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }
    }

    /// The columns without the long openings that many texts have, which are instructions.
    package var withoutInstructions: [Column] {
        let reach = Rewordings.maxRowsOfSharedPart
        let shared = zip(texts, texts.dropFirst(reach)).map { $0.sharedLength(with: $1) }
        var rests: [Int: String] = [:]
        for (index, text) in texts.enumerated() {
            let runs = shared[min(max(0, index - reach), shared.count)..<min(index + 1, shared.count)]
            guard let length = runs.max(), length >= Self.minBytes else { continue }
            let start = Self.endOfSentence(in: text.bytes[..<length])
            guard start < text.bytes.count else { continue }
            let rest = String(decoding: text.bytes[start...], as: UTF8.self)
            for row in text.rows { rests[row] = rest }
        }
        guard !rests.isEmpty else { return columns }
        var start = 0
        return columns.map { column in
            defer { start += column.count }
            let cells = (0..<column.count).map { rests[start + $0] ?? column.text($0) ?? "" }
            return Column(name: column.name, storage: .utf8(UTF8Column(cells)))
        }
    }

    /// The number of rows that got the vector of another text, because the model stopped before they differ.
    func rowsCutOff(in vectors: DenseVectors) -> Int {
        var cutOff: Set<Int> = []
        for (text, next) in zip(texts, texts.dropFirst()) {
            let shared = text.sharedLength(with: next)
            guard shared >= Self.minBytes, max(text.bytes.count, next.bytes.count) - shared >= Self.minDifferentBytes
            else { continue }
            // The same tokens give slightly different numbers in batches of different shapes.
            let cosine = zip(vectors[text.rows[0]], vectors[next.rows[0]]).reduce(0) { $0 + Double($1.0 * $1.1) }
            if cosine > 0.999_999 { cutOff.formUnion(text.rows + next.rows) }
        }
        return cutOff.count
    }

    /// Where the instructions end: after their last line or sentence, so that a question keeps a common first word.
    private static func endOfSentence(in opening: ArraySlice<UInt8>) -> Int {
        let text = String(decoding: opening, as: UTF8.self).unicodeScalars
        let last = text.lastIndex { "\n.:?!。：？！".unicodeScalars.contains($0) } ?? text.lastIndex { $0 != "\u{FFFD}" }
        let end = last.map { String(text[...$0]).utf8.count } ?? 0
        return opening[min(end, opening.count)...].firstIndex { $0 > UInt8(ascii: " ") } ?? opening.count
    }
}
