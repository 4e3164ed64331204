internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// Finds the texts that share the most shingles with a query. The query's length decides whether word or character
/// shingles are used.
struct TextSearch: Sendable {
    private let kind: Shingles.Kind
    private let queryShingles: Set<UInt64>
    private let characterShingleLength: Int

    /// Fails if the query is blank.
    init?(_ query: String) {
        var query = query
        var shingles = Shingles()
        let (kind, set) = query.withUTF8 { bytes -> (Shingles.Kind, [UInt64]) in
            let bytes = UnsafeRawBufferPointer(bytes)
            shingles.readWords(bytes)
            let kind: Shingles.Kind = shingles.usesWordShingles ? .words : .characters
            return shingles.contentHash(bytes) == nil ? (kind, []) : (kind, shingles.sortedSet(bytes, kind))
        }
        guard !set.isEmpty else { return nil }
        self.kind = kind
        queryShingles = Set(set)
        characterShingleLength = shingles.characterShingleLength
    }

    var method: String {
        let parts =
            kind == .words
            ? "runs of \(Shingles.wordsPerShingle) words" : "runs of \(characterShingleLength) characters"
        return "Jaccard index of normalised \(parts); containment is the share of the query found in a row"
    }

    /// - Parameter columns: The texts of each split.
    /// - Complexity: O(*n*) in the total size of the texts.
    func nearest(_ columns: [Column], limit: Int, threads: Int) -> [NearestExamples.Match] {
        let texts = columns.map { (text: $0.asText(), validity: $0.validity) }
        let parts = threads * 8
        let found = texts.indices.flatMap { split in
            let (text, validity) = texts[split]
            return parallelMap(parts, threads: threads) { part in
                var nearest = TopMatches(limit: limit)
                var shingles = Shingles()
                text.withCells { cells in
                    for row in text.count * part / parts..<text.count * (part + 1) / parts
                    where validity.isEmpty || validity[row] {
                        if let match = match(cells[row], &shingles, split, row) { nearest.add(match) }
                    }
                }
                return nearest
            }
        }
        return TopMatches.merged(found, limit: limit)
    }

    private func match(
        _ text: UnsafeRawBufferPointer, _ shingles: inout Shingles, _ split: Int, _ row: Int
    ) -> NearestExamples.Match? {
        let set = shingles.sortedSet(text, kind)
        let shared = set.count { queryShingles.contains($0) }
        guard shared > 0 else { return nil }
        return NearestExamples.Match(
            split: split, row: row, similarity: Double(shared) / Double(set.count + queryShingles.count - shared),
            containment: Double(shared) / Double(queryShingles.count))
    }
}
