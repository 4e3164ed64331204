import ArgumentParser
import AudioMeasures
import CommandSupport
package import DataMeasures
import DurableFiles
import Foundation
import PictureDecoder
import QuorumCore

/// `quorum evaluate`: scores and compares models' predictions.
struct EvaluateCommand: ServiceUsingCommand {
    static let configuration = CommandConfiguration(
        commandName: "evaluate",
        abstract: "Score models on the test split, and compare them.",
        usage: "quorum evaluate [<data>] <predictions> ... [<options>]",
        discussion: """
            The data is read as by quorum measure. Each file of predictions is the output of quorum predict, or any \
            table. The first is the baseline that the others are compared with:

              quorum evaluate speech/ base.jsonl tuned.jsonl --html evaluation.html
              quorum evaluate predictions.csv --train train.csv --test test.csv
              quorum evaluate --data quorum-data --project Talks --version v1 base.jsonl tuned.jsonl

            If an LLM judge has graded all rows and people have labeled a random sample, --random-sample gives each \
            label's share, the mean rating or the win rate over all rows, corrected by the sample:

              quorum evaluate sample.csv verdicts.csv --random-sample --slice topic

            Exits with 0 whatever the scores are, and 2 if the predictions do not match the data.
            """)

    @OptionGroup var data: DataOptions

    @Argument(help: ArgumentHelp("One file for each model.", valueName: "predictions"))
    var predictions: [String] = []

    @Option(help: "A model whose predictions the version's project holds; may be repeated. These precede the files.")
    var model: [String] = []

    @Option(help: ArgumentHelp("The split to score (default: test, or else validation).", valueName: "split"))
    var on: String?

    @Option(help: ArgumentHelp("The question to score, if the data is a form with several.", valueName: "name"))
    var question: String?

    @Option(help: "What the answers are (default: detected).")
    var kind: EvaluationOptions.Kind?

    @Option(help: ArgumentHelp("The column with the predictions (default: found by name).", valueName: "column"))
    var prediction: String?

    @Option(help: "What to call a model; give one for each file.")
    var name: [String] = []

    @Option(help: "Whether to refuse rows without a prediction, score them as empty answers, or skip them.")
    var missing = EvaluationOptions.Missing.refuse

    @Option(help: ArgumentHelp("A further column to compare the models by; may be repeated.", valueName: "column"))
    var slice: [String] = []

    @Option(help: "A name or term to score in transcripts; may be repeated (default: the project's glossary).")
    var term: [String] = []

    @Option(help: ArgumentHelp("What to ignore in texts, as in quorum consensus; or none.", valueName: "list"))
    var normalise = "case,punctuation,space"

    @Flag(help: "Treat rows as independent. The result then says nothing about new speakers or other groups.")
    var ignoreGroups = false

    @Flag(help: "Declare that the labeled rows were drawn at random, and correct the models' figures for all rows.")
    var randomSample = false

    @Flag(help: "Search all rows for leaks, even where that takes over a minute.")
    var thorough = false

    @Option(help: ArgumentHelp("The number of example rows for each model and slice.", valueName: "n"))
    var examples = 5

    @Option(help: ArgumentHelp("Write the result as JSON; - for standard output.", valueName: "file"))
    var json: String?

    @Option(help: ArgumentHelp("Write the result as one HTML page; - for standard output.", valueName: "file"))
    var html: String?

    func validate() throws {
        guard examples >= 0 else { throw ValidationError("--examples must be 0 or more.") }
    }

    func run(service: any ServiceAccess) async throws {
        try await CommandFailure.reporting(json: json == StandardOutput.name) {
            var data = self.data
            var files = predictions
            // If options name the data, every operand is a file of predictions.
            if let first = data.file, data.frozen.isSpecified || !data.splits.files.isEmpty {
                files.insert(first, at: 0)
                data.file = nil
            }
            // A single table can hold both the labels and the predictions.
            if files.isEmpty, model.isEmpty, prediction != nil, let file = data.file { files = [file] }
            let options = try options(files: model.count + files.count)
            let isSilent = try ReportOptions.check([("--html", html), ("--json", json)])
            let threads = Processors.count
            try await data.withInput(threads: threads, service: service) { input, recordings, _ in
                let audio: any AudioReading = recordings ?? AudioFileReader()
                var settings = MeasureSettings(threads: threads, exampleLimit: examples, audio: audio)
                settings.isThorough = thorough
                settings.pictures = FFmpegPictureReader()
                let tables = try files.map { try ModelPredictions(path: $0, column: prediction) }
                let evaluation =
                    if data.frozen.isSpecified {
                        try await service.evaluate(
                            models: model, predictions: tables, on: input, of: data.frozen, options: options,
                            settings: settings)
                    } else {
                        try Evaluation(input, predictions: tables, options: options, settings: settings)
                    }
                try recordings?.checkComplete()
                if let html { try AtomicFile.write(evaluation.html(), to: html) }
                if let json { try AtomicFile.write(evaluation.json(), to: json) }
                guard !isSilent else { return }
                let environment = ProcessInfo.processInfo.environment
                print(evaluation.text(TerminalStyle(descriptor: STDOUT_FILENO, environment: environment)))
                for case let path? in [html, json] { print("Wrote \(path)") }
            }
        }
    }

    private func options(files: Int) throws -> EvaluationOptions {
        guard files > 0 else {
            throw CommandFailure(
                "usage",
                "there are no predictions; give them after the data, or before \(option: .train) and \(option: .test)")
        }
        guard model.isEmpty || data.frozen.isSpecified else {
            throw CommandFailure("usage", "--model: only a project holds predictions; give a file of them instead")
        }
        guard !randomSample || !data.frozen.isSpecified else {
            throw CommandFailure(
                "usage",
                "--random-sample is for plain files; a project's Model page corrects a judge with its own sample")
        }
        guard name.isEmpty || name.count == files && Set(name).count == files else {
            throw CommandFailure("usage", "--name: give a different one for each file of predictions")
        }
        guard let normalisation = TextNormalisation(names: normalise) else {
            let known = TextNormalisation.allNames.joined(separator: ", ")
            throw CommandFailure("usage", "--normalise: '\(normalise)' is unknown; give none, or some of \(known)")
        }
        var options = EvaluationOptions()
        options.split = on
        options.kind = kind
        options.names = name
        options.missing = missing
        options.slices = slice
        options.terms = term
        options.normalisation = normalisation
        options.exactLabels = data.exactLabels
        options.ignoresGroups = ignoreGroups
        options.isRandomSample = randomSample
        options.question = question
        return options
    }
}

extension EvaluationOptions.Kind: ExpressibleByArgument {}
extension EvaluationOptions.Missing: ExpressibleByArgument {}
