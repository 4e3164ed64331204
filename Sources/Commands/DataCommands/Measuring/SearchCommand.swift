import ArgumentParser
import AudioMeasures
import CommandSupport
import DataMeasures
import Foundation
import PictureDecoder
import QuorumCore

/// `quorum search`: finds the nearest examples in a dataset.
struct SearchCommand: ServiceUsingCommand {
    static let configuration = CommandConfiguration(
        commandName: "search",
        abstract: "Find the examples that are most similar to a text, a recording, an image or a row.",
        discussion: """
            Select the data as for quorum measure. Every row is compared:

              quorum search speech/ --for 'turn the lights off'
              quorum search speech/ --for 'make it dark' --embed sentence-transformers/all-MiniLM-L6-v2
              quorum search --train train.parquet --test test.parquet --row test:17
              quorum search speech/ --sound found.mp3
              quorum search photos/ --picture found.jpg

            Exits with 0 if there are similar examples, 1 if there are none, and 2 if the data cannot be searched.
            """)

    @OptionGroup
    var data: DataOptions

    @Option(name: .customLong("for"), help: ArgumentHelp("A text to search for.", valueName: "text"))
    var queryText: String?

    @Option(help: ArgumentHelp("A recording to search for.", valueName: "file"))
    var sound: String?

    @Option(help: ArgumentHelp("An image to search for.", valueName: "file"))
    var picture: String?

    @Option(
        help: ArgumentHelp(
            "A row to search for, given as its split and zero-based index. It is compared by its text if it "
                + "has one, otherwise by all columns.", valueName: "split:row"))
    var row: String?

    @Option(help: ArgumentHelp("The maximum number of examples to show.", valueName: "n"))
    var limit = 10

    @Flag(help: "Compare weighted words in any order, or vectors. --embed and --vectors imply this.")
    var byMeaning = false

    @OptionGroup(title: "Embeddings")
    var embedding: EmbeddingOptions

    @OptionGroup(title: "Memory")
    var memory: MemoryOptions

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    @Flag(help: "Write lines such as \"progress 0.25 STEP\" to standard error.")
    var progress = false

    private var comparesMeaning: Bool { byMeaning || embedding.isGiven }

    func run(service: any ServiceAccess) async throws {
        try embedding.checkEndpoint(service: service)
        let status = StatusLine(isShown: !json, printsLines: progress)
        do {
            try memory.apply(to: InputSize(data, embedding: embedding, service: service), json: json)
            guard limit > 0 else { throw CommandFailure("usage", "--limit: \(limit) is too few; give 1 or more") }
            let query = try query()
            let threads = Processors.count
            status.show("Reading \(data.source)", fraction: 0)
            let input = try await data.input(threads: threads, vectorColumn: embedding.column, service: service)
            let found = try await search(for: query, in: input, threads: threads, status: status, service: service)
            status.finish()
            if json {
                FileHandle.standardOutput.write(Data(found.json()))
            } else {
                print(found.text(), terminator: "")
            }
            if found.examples.isEmpty { throw ExitCode(1) }
        } catch {
            status.clear()
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }

    private func search(
        for query: Query, in input: Dataset, threads: Int, status: StatusLine, service: any ServiceAccess
    ) async throws
        -> NearestExamples
    {
        status.show("Searching \(data.source)", fraction: embedding.isGiven ? 0 : 0.5)
        var settings = MeasureSettings(threads: threads, memory: memory.bytes, audio: AudioFileReader())
        settings.pictures = FFmpegPictureReader()
        switch query {
        case .other(.text(let text)) where comparesMeaning:
            let vectors = try await embedding.embeddings(
                of: input, and: text, threads: threads, status: status, service: service)
            settings.embeddings = vectors?.rows
            return try NearestExamples(
                inMeaningTo: text, vector: vectors?.query, in: input, settings: settings, limit: limit)
        case .other(.row(let split, let row)) where comparesMeaning:
            settings.embeddings = try await embedding.embeddings(
                of: input, threads: threads, status: status, service: service)
            return try NearestExamples(inMeaningTo: row, of: split, in: input, settings: settings, limit: limit)
        case .other(let query): return try NearestExamples(to: query, in: input, settings: settings, limit: limit)
        case .picture(let path):
            return try NearestExamples(toPicture: path, in: input, settings: settings, limit: limit)
        }
    }

    private enum Query {
        case picture(path: String)
        case other(NearestExamples.Query)
    }

    private func query() throws -> Query {
        guard !comparesMeaning || sound == nil && picture == nil else {
            throw CommandFailure("usage", "only a text (--for) or a row (--row) can be searched for by meaning")
        }
        switch (queryText, sound, picture, row) {
        case (let text?, nil, nil, nil): return .other(.text(text))
        case (nil, let path?, nil, nil): return .other(.recording(path: path))
        case (nil, nil, let path?, nil): return .picture(path: path)
        case (nil, nil, nil, let reference?):
            guard let colon = reference.lastIndex(of: ":"), let row = Int(reference[reference.index(after: colon)...])
            else {
                throw CommandFailure("usage", "--row: '\(reference)' is not a split and row; use the form train:17")
            }
            return .other(.row(split: String(reference[..<colon]), row: row))
        default:
            throw CommandFailure(
                "usage",
                "give one thing to search for: a text (--for), a recording (--sound), an image (--picture) "
                    + "or a row (--row)")
        }
    }
}
