internal import CoreAlgorithms
internal import DatasetReader
internal import Foundation
internal import QuorumCore
package import SemanticSimilarity
package import TableIO

/// Embeds texts, and asks the model only for those that the cache lacks.
package struct TextEmbedder {
    private static let lookupsAtOnce = 2048

    private let model: any EmbeddingModel
    private let cache: VectorCache

    package init(_ model: any EmbeddingModel, cacheFolder: String, warn: @escaping (String) -> Void) async {
        self.model = model
        cache = await VectorCache(in: cacheFolder, identity: model.identity, warn: warn)
    }

    /// A vector for each cell, one column after the other. Blank cells get zeros.
    package func vectors(of columns: [Column], progress: (_ done: Int, _ count: Int) -> Void) async throws
        -> DenseVectors
    {
        let texts = DistinctText.all(in: columns)
        let count = columns.reduce(0) { $0 + $1.count }
        var rows = VectorRows(count: count)
        let lastRevision = await cache.lastRevision()
        var missing = try await takeCached(texts, of: lastRevision, into: &rows)
        guard !missing.isEmpty else { return rows.finish() }
        progress(0, missing.count)
        let revision = await cache.revision(giving: try await model.checkedVectors(of: [VectorCache.probe])[0])
        if revision != lastRevision {
            rows = VectorRows(count: count)
            missing = try await takeCached(texts, of: revision, into: &rows)
        }
        var done = 0
        try await embed(missing, in: columns) { batch, vectors in
            for (text, vector) in zip(batch, vectors) { try set(text, to: vector, in: &rows) }
            await cache.add(vectors, for: batch.map(\.key), of: revision)
            done += batch.count
            progress(done, missing.count)
        }
        return rows.finish()
    }

    /// - Returns: The texts that are not cached.
    private func takeCached(
        _ texts: [DistinctText], of revision: VectorCache.Revision?, into rows: inout VectorRows
    ) async throws -> [DistinctText] {
        guard revision != nil else { return texts }
        var missing: [DistinctText] = []
        for block in texts.indices.blocks(of: Self.lookupsAtOnce) {
            for (text, vector) in zip(texts[block], await cache.vectors(for: texts[block].map(\.key), of: revision)) {
                if let vector { try set(text, to: vector, in: &rows) } else { missing.append(text) }
            }
        }
        return missing
    }

    /// Passes each batch to `receive` as soon as it is done.
    private func embed(
        _ texts: [DistinctText], in columns: [Column],
        receive: (ArraySlice<DistinctText>, [[Float]]) async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: (Range<Int>, [[Float]]).self) { group in
            for (index, block) in texts.indices.blocks(of: model.batchSize).enumerated() {
                if index >= model.concurrency, let (done, vectors) = try await group.next() {
                    try await receive(texts[done], vectors)
                }
                let batch = texts[block].map { columns[$0.cell.column].text($0.cell.row)! }
                group.addTask { [model] in (block, try await model.checkedVectors(of: batch)) }
            }
            for try await (done, vectors) in group { try await receive(texts[done], vectors) }
        }
    }

    private func set(_ text: DistinctText, to vector: [Float], in rows: inout VectorRows) throws {
        do {
            for row in text.rows { try rows.set(row, to: vector[...]) }
        } catch {
            throw DatasetError("bad_vectors", model.name, "one of its vectors \(error)")
        }
    }
}

extension EmbeddingModel {
    fileprivate func checkedVectors(of texts: [String]) async throws -> [[Float]] {
        let vectors = try await vectors(of: texts)
        guard vectors.count == texts.count else {
            throw DatasetError(
                "bad_vectors", name, "it gave \(vectors.count) vectors for \(texts.count) texts; check the model")
        }
        return vectors
    }
}
