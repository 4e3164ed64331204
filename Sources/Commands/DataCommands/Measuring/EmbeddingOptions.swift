import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import Foundation
import QuorumCore
import SemanticSimilarity
import TableIO
import VectorSources

/// Options that say where the rows' vectors come from.
struct EmbeddingOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The rows' embeddings: a column, a .npy file, or SPLIT=FILE.npy once for each split.", valueName: "source"))
    var vectors: [String] = []

    @Option(
        help: ArgumentHelp(
            "Embed the texts with this model: a name on Hugging Face, a folder, or a model of --embed-endpoint.",
            valueName: "model"))
    var embed: String?

    @Option(
        help: ArgumentHelp(
            "A server with OpenAI's /v1/embeddings. Its key is read from QUORUM_MODEL_KEY.", valueName: "url"))
    var embedEndpoint: String?

    /// The column that has to be read as vectors.
    var column: String? {
        if case .column(let name) = GivenVectors(vectors) { name } else { nil }
    }

    /// Only a search has a use for both: the model embeds its query.
    func requireOneSource() throws {
        guard vectors.isEmpty || embed == nil else { throw ValidationError("Give --vectors or --embed, not both.") }
    }

    func validate() throws {
        guard embedEndpoint == nil || embed != nil else {
            throw ValidationError("--embed-endpoint requires --embed with the model's name.")
        }
    }

    func checkEndpoint(service: any ServiceAccess) throws {
        if let embedEndpoint { try service.check(address: embedEndpoint, of: "--embed-endpoint") }
    }

    /// Nil if no option asks for vectors.
    ///
    /// - Parameter input: The dataset, read with `column` as its vector column.
    func embeddings(of input: Dataset, threads: Int, status: StatusLine, service: any ServiceAccess) async throws
        -> Embeddings?
    {
        if let given = GivenVectors(vectors) {
            status.show("Reading the vectors of \(given.source)", fraction: 0)
            let tables = input.splits + [input.reference].compactMap { $0 }
            let vectors = try given.read(for: tables, threads: threads)
            try Self.checkCoverage(of: tables, by: vectors, status: status)
            return Embeddings(vectors, from: given.source)
        }
        guard let embed else { return nil }
        guard let texts = input.textsToEmbed else {
            status.print(
                "warning: \(option: .embed) is not used, because the data has no texts; name them with "
                    + "\(option: .text) or \(option: .input)"
            )
            return nil
        }
        return Embeddings(
            try await vectors(of: texts, by: embed, threads: threads, status: status, service: service), from: embed)
    }

    /// Embeds any texts, one column after the other.
    func vectors(of texts: [Column], by name: String, threads: Int, status: StatusLine, service: any ServiceAccess)
        async throws -> DenseVectors
    {
        let model = try model(name, threads: threads, status: status, service: service)
        let embedder = await TextEmbedder(model, cacheFolder: Self.cacheFolder) { status.print("warning: \($0)") }
        return try await embedder.vectors(of: SharedOpenings(texts).withoutInstructions) { done, count in
            status.show("Embedding with \(name): \(done) of \(count) texts", fraction: Double(done) / Double(count))
        }
    }

    private func model(_ name: String, threads: Int, status: StatusLine, service: any ServiceAccess) throws
        -> any EmbeddingModel
    {
        guard let embedEndpoint else {
            return try LocalModel(name, threads: threads)
        }
        return try service.embeddingModel(named: name, at: embedEndpoint, status: status)
    }

    private static var cacheFolder: String {
        let variables = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        let caches = variables["XDG_CACHE_HOME"] ?? (variables["HOME"] ?? NSHomeDirectory()) + "/.cache"
        return (variables["QUORUM_CACHE"] ?? caches + "/quorum") + "/embeddings"
    }

    /// Rows without a vector match nothing, which must not look like a pass.
    private static func checkCoverage(of tables: [Dataset.Split], by vectors: DenseVectors, status: StatusLine) throws {
        var start = 0
        for table in tables {
            let missing = (start..<start + table.rowCount).count(where: vectors.isMissing)
            start += table.rowCount
            guard missing > 0 else { continue }
            guard missing < table.rowCount else {
                throw CommandFailure(
                    "bad_vectors", "--vectors: those of \(table.name) are all empty or zero; compute them")
            }
            status.print(
                "warning: \(table.name) has no vector for \(missing) of \(table.rowCount) rows, "
                    + "which are not compared by meaning")
        }
    }
}
