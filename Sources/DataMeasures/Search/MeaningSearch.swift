internal import DatasetReader
internal import QuorumCore
internal import SemanticSimilarity
internal import TableIO
internal import TextSimilarity

/// Finds the rows whose vectors, or else weighted words, are nearest to a query's.
struct MeaningSearch {
    let data: MeasuredData
    let limit: Int

    var method: String {
        data.settings.embeddings.map { "cosine of the vectors of \($0.source)" } ?? "cosine of words weighted by TF-IDF"
    }

    func nearest(split: Int, row: Int) throws(DatasetError) -> [NearestExamples.Match] {
        let own = RowNumbers(data.input).number(split: split, row: row)
        let vector = data.settings.embeddings?.vectors[own]
        let text = vector == nil ? try texts()[split].text(row) : nil
        return best(
            try cosines(of: text ?? "", vector, named: "row \(row) of \(data.splits[split].name)"), without: own)
    }

    func nearest(_ text: String, vector: ArraySlice<Float>?) throws(DatasetError) -> [NearestExamples.Match] {
        best(try cosines(of: text, vector, named: "the text to search for"), without: nil)
    }

    private func cosines(of text: String, _ vector: ArraySlice<Float>?, named name: String) throws(DatasetError)
        -> [Float]
    {
        let threads = data.settings.threads
        if let vector, let rows = data.settings.embeddings?.vectors {
            guard vector.contains(where: { $0 != 0 }) else {
                throw DatasetError("empty_query", name, "it has no vector")
            }
            return Cosines.of(vector, to: rows, threads: threads)
        }
        guard let found = Cosines.of(text, to: try texts().map { PackedTexts($0) }, threads: threads) else {
            throw DatasetError("empty_query", name, "it has no words")
        }
        return found
    }

    private func texts() throws(DatasetError) -> [Column] {
        guard let texts = data.input.textsToEmbed else { throw NearestExamples.missingText(in: data) }
        return texts
    }

    private func best(_ cosines: [Float], without own: Int?) -> [NearestExamples.Match] {
        var top = TopMatches(limit: limit)
        for (split, numbers) in zip(data.splits.indices, RowNumbers(data.input).ranges) {
            for (row, number) in numbers.enumerated() where number != own && cosines[number] > 0 {
                let similarity = (Double(cosines[number]) * 1e5).rounded() / 1e5
                top.add(NearestExamples.Match(split: split, row: row, similarity: similarity, containment: nil))
            }
        }
        return TopMatches.merged([top], limit: limit)
    }
}
