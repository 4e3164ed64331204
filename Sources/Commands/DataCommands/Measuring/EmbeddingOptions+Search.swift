import CommandSupport
import DataMeasures
import DatasetReader
import QuorumCore
import SemanticSimilarity
import TableIO

extension EmbeddingOptions {
    var isGiven: Bool { embed != nil || !vectors.isEmpty }

    /// The vectors of the rows and of a text to search for. Nil if there are none to be had.
    func embeddings(of input: Dataset, and text: String, threads: Int, status: StatusLine, service: any ServiceAccess)
        async throws
        -> (rows: Embeddings, query: ArraySlice<Float>)?
    {
        guard isGiven else { return nil }
        guard let embed else {
            throw CommandFailure(
                "usage", "--vectors has none for the text; name their model with --embed, or search for a row")
        }
        let stored =
            vectors.isEmpty ? nil : try await embeddings(of: input, threads: threads, status: status, service: service)
        guard let texts = stored == nil ? input.textsToEmbed : [] else { return nil }
        // One call, so that the model starts once.
        let query = Column(name: "query", storage: .utf8(UTF8Column([text])))
        let made = try await vectors(of: texts + [query], by: embed, threads: threads, status: status, service: service)
        if let stored, stored.vectors.dimension != made.dimension {
            throw CommandFailure(
                "bad_vectors",
                "the vectors of \(stored.source) have \(stored.vectors.dimension) numbers, but those of \(embed) "
                    + "have \(made.dimension); name the model that made them")
        }
        return (stored ?? Embeddings(made, from: embed), made[made.count - 1])
    }
}
