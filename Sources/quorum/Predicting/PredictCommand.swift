import ArgumentParser
import BatchPrediction
import CommandSupport
import DataCommands
import Exporter
import Foundation
import LabelStore
import ModelClient
import QuorumCore
import ServiceRecords
import TableIO

/// `quorum predict`: runs a model over files or a version, and writes predictions for `quorum import`.
struct PredictCommand: AsyncParsableCommand {
    enum CaptionFormat: String, CaseIterable, ExpressibleByArgument {
        case srt, vtt
    }

    static let configuration = CommandConfiguration(
        commandName: "predict",
        abstract: "Transcribe or pre-annotate data with a model, such as Whisper or an LLM.",
        usage:
            "quorum predict [<file> ...] (--out <file> | --captions <format>) --model <name> [--endpoint <url>] [<options>]",
        discussion: """
            Recordings and videos are cut at pauses and transcribed. For texts and tables, give the question with \
            --project, or with --labels, --scale or --kind. A folder stands for the files in it, or for its chunks if \
            quorum chunk wrote it. Add the result to a project with quorum import FILE --as predictions.

            With --out FILE.srt or FILE.vtt, it writes the captions of one recording instead. With --captions srt \
            or vtt, each recording gets captions under its own name, beside it or in the folder --out.

            Each answer is saved as it arrives. After an interruption, the same command continues where it ended, \
            with the help of FILE.journal. The model's key is read from QUORUM_MODEL_KEY.

            Exits with 0 if everything is predicted, 1 if something failed or the run stopped, and 2 for bad input.
            """)

    @Argument(help: ArgumentHelp("Recordings, videos, texts, tables or folders.", valueName: "file"))
    var files: [String] = []

    @Option(
        help: ArgumentHelp(
            "The JSON Lines file to write or to continue, a new .srt or .vtt file, or the folder for --captions.",
            valueName: "file"))
    var out: String?

    @Option(help: ArgumentHelp("Write NAME.srt or NAME.vtt for each recording that has none.", valueName: "format"))
    var captions: CaptionFormat?

    @Flag(help: "Replace existing captions.")
    var overwrite = false

    @OptionGroup(title: "Model") var model: ModelOptions

    @OptionGroup(title: "Limits and prices") var limits: ModelLimitOptions

    @OptionGroup(title: "Question") var question: QuestionOptions

    @OptionGroup(title: "Project or version") var source: FrozenVersionOptions

    @OptionGroup(title: "Inputs") var reading: PredictionInputOptions

    @OptionGroup(title: "Captions") var cues: CaptionOptions

    @Flag(
        inversion: .prefixedNo,
        help: "Have a chat model write a reason before each answer (default: yes, or as the output was begun).")
    var reasons: Bool?

    @Flag(help: "Also send what failed in an earlier run and may have been billed.")
    var retryFailed = false

    @Flag(help: "Write lines such as \"progress 0.25\" to standard error.")
    var progress = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    /// Returns whether a command line is a worker's test of a training.
    static func testsTraining(_ arguments: [String]) -> Bool { arguments.starts(with: ["predict", "--training-test"]) }

    func validate() throws {
        guard model.isSpecified else {
            throw ValidationError("Give the model with --model, and its server with --endpoint.")
        }
        guard files.isEmpty != (source.version == nil) else {
            throw ValidationError("Give either files, or a version with --data, --project and --version.")
        }
        if source.isSpecified, source.data == nil || source.project == nil {
            throw ValidationError("Give --data and --project together.")
        }
        if source.project != nil, question.describesAnswers {
            throw ValidationError("The project has its own question; leave out --kind, --labels and --scale.")
        }
        if reading.split != nil, source.version == nil { throw ValidationError("--split requires --version.") }
        if reading.stream != nil, source.version != nil {
            throw ValidationError("A version is already cut; leave out --stream.")
        }
        try validateOutput()
    }

    private func validateOutput() throws {
        guard captions == nil else {
            guard !files.isEmpty else {
                throw ValidationError("--captions needs recordings or folders, not a version.")
            }
            if let out, out.isEmpty || CaptionFile.canWrite(out) || TableFormat.isJSONLines(out) {
                throw ValidationError("With --captions, --out is a folder; leave out one of them.")
            }
            return
        }
        guard let out else { throw ValidationError("Give the output with --out, or ask for --captions srt.") }
        if CaptionFile.canWrite(out) {
            guard files.count == 1 else {
                throw ValidationError("\(out) can hold the captions of one recording; for several, give --captions.")
            }
            return
        }
        guard cues.limits == CaptionLimits(), !overwrite else {
            throw ValidationError(
                "The limits of captions and --overwrite need --captions, or an --out that ends in .srt or .vtt.")
        }
        guard TableFormat.isJSONLines(out) else {
            throw ValidationError(
                "--out must be a file whose name ends in .jsonl, such as predictions.jsonl, or in .srt or .vtt.")
        }
    }

    func run() async throws {
        let status = StatusLine(isShown: !json, printsLines: progress)
        let log = WarningLog(status)
        let work = Task { try await predict(log) }
        let signals = SignalWatch([SIGINT, SIGTERM]) {
            // The first signal waits for responses that are on their way, since they are billed either way.
            if work.isCancelled { _exit(128 + SIGINT) }
            work.cancel()
        }
        defer { signals.stop() }
        var summary: PredictionSummary
        do {
            summary = try await work.value
        } catch {
            status.clear()
            let interruption = CommandFailure("cancelled", PredictionSummary.Stop.cancelled.message)
            guard let failure = work.isCancelled ? interruption : CommandFailure(error) else { throw error }
            try failure.stopped(by: signals.received).report(json: json)
        }
        status.finish()
        summary.warnings = log.entries
        print(json ? try CommandOutput.json(summary, keys: .convertToSnakeCase) : summary.text)
        if let stop = summary.stopped { status.print("error: " + stop.message) }
        if summary.stopped == .cancelled { throw ExitCode(128 + (signals.received ?? SIGINT)) }
        guard summary.isComplete else { throw ExitCode(1) }
    }

    private func predict(_ status: WarningLog) async throws -> PredictionSummary {
        guard let data = source.data, let name = source.project else {
            return try await perform(makeRun(for: nil, status))
        }
        let folder = DataFolder(path: data, database: source.database)
        guard let version = source.version else {
            let (project, instructions, judges) = try await folder.withStore { store in
                let project = try await store.project(idOrName: name)
                return try await (
                    project, store.projects.instructions(for: project), store.models.judgeVersions(of: project.id)
                )
            }
            return try await perform(makeRun(for: project, instructions: instructions, judges: judges, status))
        }
        return try await folder.withStore { store in
            let frozen = try await store.version(version, ofProject: name)
            let project = try await store.versions.project(of: frozen.id)
            // A training is tested with the question of captions, whatever else the project's form asks.
            let asking = reading.trainingTest ? nil : project
            let run = try await makeRun(for: asking, judges: store.models.judgeVersions(of: project.id), status)
            // Without recordings and pictures, the storage's credentials are not needed.
            let hasRecordings = try await store.sources.uploadedFiles(in: project.id).contains { $0.kind == .audio }
            guard hasRecordings || !project.form.fileFields.isEmpty else {
                return try await run.perform(on: frozen, in: store, media: nil)
            }
            return try await folder.withStoreAndMedia { try await run.perform(on: frozen, in: $0, media: $1) }
        }
    }

    private func perform(_ run: PredictionRun) async throws -> PredictionSummary {
        if let captions {
            let batch = CaptionBatch(
                folder: out, fileExtension: captions.rawValue, limits: cues.limits, overwrites: overwrite)
            return try await batch.write(files, with: run)
        }
        guard let out, CaptionFile.canWrite(out) else { return try await run.perform(on: files) }
        return try await CaptionOutput(path: out, limits: cues.limits, overwrites: overwrite).write(files[0], with: run)
    }

    private func makeRun(
        for project: Project?, instructions: String? = nil, judges: [JudgeVersion] = [], _ status: WarningLog
    ) throws
        -> PredictionRun
    {
        var run = try PredictionRun(
            model: model, limits: limits, question: question.question(of: project, instructions: instructions),
            reading: reading.settings(for: project), out: out ?? "", retriesFailed: retryFailed, status: status)
        run.askForReasons(reasons)
        run.judgeVersions = judges
        return run
    }
}
