import ArgumentParser
import CommandSupport
import DataGenerator
import DurableFiles
import Foundation
import QuorumCore

/// `quorum generate`: writes random tables with planted duplicates and leaks.
struct GenerateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "generate",
        abstract: "Generate synthetic tables with known rates of duplicates and leakage.",
        discussion: """
              quorum generate schema.yaml --out data
              quorum generate --like reviews.csv --rows train=90000,test=10000 --leaks 0.02 --out data
              quorum generate --like reviews.csv --print-schema > schema.yaml
              quorum generate schema.yaml --rows 1e9 --parts 1000 --part 17 --out data

            The rows depend only on the schema and the seed. The planted rows are listed in .truth/ in the folder.
            """)

    @OptionGroup
    var source: SchemaOptions

    @Option(help: ArgumentHelp("The folder to create.", valueName: "folder"))
    var out: String?

    @Flag(help: "Print the schema, with all options applied, instead of generating data.")
    var printSchema = false

    @Option(help: "The format of the files.")
    var format = OutputFormat.parquet

    @Option(help: ArgumentHelp("The number of files per split.", valueName: "n"))
    var parts = 1

    @Option(help: ArgumentHelp("Write only this part, counted from 0. The folder may exist.", valueName: "i"))
    var part: Int?

    @Option(help: ArgumentHelp("Write only this split, or only the truth. Repeat it for more.", valueName: "name"))
    var only: [String] = []

    @OptionGroup
    var threads: ThreadOptions

    @Flag(help: "Write lines such as \"progress 0.25\" to standard error.")
    var progress = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard (out != nil) != printSchema, out != "" else {
            throw ValidationError("give either a folder with --out, or --print-schema")
        }
        if let out, OutputFormat.allCases.contains(where: { out.hasSuffix("." + $0.rawValue) }) {
            throw ValidationError("--out is a folder, not a file; name a folder, and choose the --format")
        }
        guard (1...DatasetWriter.maxParts).contains(parts) else {
            throw ValidationError("--parts: give a number from 1 to \(DatasetWriter.maxParts), not \(parts)")
        }
        if let part, !(0..<parts).contains(part) {
            throw ValidationError("--part: with --parts \(parts), give a number from 0 to \(parts - 1), not \(part)")
        }
    }

    func run() throws {
        do {
            let document = try source.document(threads: threads.count)
            let schema = try Schema(document)
            for warning in document.warnings { FileHandle.standardError.write(Data("warning: \(warning)\n".utf8)) }
            var outcome = Outcome(schema)
            if let out {
                outcome.files = try write(schema, document: document, to: out)
            } else {
                outcome.schema = try document.yaml()
            }
            let text = json ? try CommandOutput.json(outcome, keys: .convertToSnakeCase) + "\n" : outcome.schema
            try StandardOutput.write(Array((text ?? summary(outcome)).utf8))
        } catch {
            let converted = GeneratorError(error).map { CommandFailure($0.code, $0.description, path: $0.path) }
            guard let failure = converted ?? CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }

    private func write(_ schema: Schema, document: SchemaDocument, to folder: String) throws -> [DatasetWriter.File] {
        var writer = DatasetWriter(schema, document: document)
        writer.format = format
        writer.parts = parts
        writer.tables = only
        writer.threads = threads.count
        let signals = SignalWatch([SIGINT, SIGTERM]) {}
        let progressLine = ProgressLine(progress ? .lines : json ? .none : .inPlace)
        defer {
            signals.stop()
            progressLine.clear()
        }
        return try writer.write(to: folder, part: part) { fraction in
            if let signal = signals.received {
                throw CommandFailure("cancelled", "stopped; nothing was written").stopped(by: signal)
            }
            progressLine.show(fraction)
        }
    }

    private func summary(_ outcome: Outcome) -> String {
        let lines = (outcome.splits.map(\.name) + [Schema.truthName]).compactMap { name -> String? in
            let files = outcome.files.filter { $0.table == name }
            guard !files.isEmpty else { return nil }
            let rows = files.reduce(0) { $0 + $1.rows }
            return "\(name): \(rows) \(name == Schema.truthName ? "planted " : "")row\(rows == 1 ? "" : "s")\n"
        }
        return lines.joined() + "Wrote \(out ?? "")\n"
    }
}

/// What `--json` prints.
private struct Outcome: Encodable {
    struct Split: Encodable {
        let name: String
        let rows: Int
    }

    struct Column: Encodable {
        let name: String
        let type: String
    }

    let splits: [Split]
    let columns: [Column]
    let truthColumns: [Column]
    let hasTruth: Bool
    var files: [DatasetWriter.File] = []
    /// As YAML, with `--print-schema`.
    var schema: String?

    init(_ schema: Schema) {
        splits = schema.splits.map { Split(name: $0.name, rows: $0.rows) }
        columns = schema.columns.map { Column(name: $0.name, type: $0.cellType.rawValue) }
        truthColumns = schema.truthColumns.map { Column(name: $0.name, type: $0.type.rawValue) }
        hasTruth = schema.hasPlantedRows
    }
}

extension OutputFormat: ExpressibleByArgument {}
