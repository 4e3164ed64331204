import Exporter
import Foundation
package import LabelServices
import LabelStore
package import QuorumCore
package import ServiceRecords

// Every kind of child job, with its command line, credentials and limits. A job that decodes media, or that parses an
// upload without storing it, gets no credentials.

extension ChildJob where Output == Void {
    fileprivate init(_ arguments: [String], subject: Message) {
        self.init(arguments, subject: subject) { _ in }
    }

    /// Cuts an upload into a project's chunks.
    ///
    /// - Parameter segments: A JSON file with the segments to cut at, if there are any.
    static func chunk(_ input: String, of source: Source, in project: Project, segments: String?, to output: String)
        -> Self
    {
        var job = chunk(input, called: source.filename, to: output)
        job.arguments += [
            "--progress", "--min=\(project.chunking.minimum)", "--max=\(project.chunking.maximum)",
            "--pause=\(project.chunking.pause)",
        ]
        if let medium = project.medium { job.arguments.append("--kind=\(medium.rawValue)") }
        // A project may label other sounds than speech, and later cuts of the source must find the same stream.
        job.arguments.append(source.cutting.stream.map { "--stream=\($0)" } ?? "--default-stream")
        if project.form.hasPair { job.arguments.append("--pairs") }
        if let language = source.details.language { job.arguments.append("--language=\(language)") }
        if let segments {
            job.arguments.append("--segments=\(segments)")
        } else {
            job.arguments += source.cutting.kindArguments
            if source.cutting.splitsChannels { job.arguments.append("--channels=split") }
        }
        job.filename = source.filename
        job.redactions.append((output, "the output"))
        job.crashAdvice = Message("Convert it to WAV, FLAC or plain text, and upload that.")
        return job
    }

    /// Cuts a recording that is to get captions.
    ///
    /// - Parameter track: If nil, the chunker takes the track with speech.
    static func chunkForCaptions(_ input: String, track: Int?, to output: String) -> Self {
        var job = chunk(input, called: captionedName, to: output)
        job.arguments.append("--kind=audio")
        if let track { job.arguments.append("--stream=\(track)") }
        job.filename = captionedName
        job.isResumable = true
        return job
    }

    private static func chunk(_ input: String, called name: String, to output: String) -> Self {
        var job = Self(["chunk", input, "--out=\(output)", "--json", "--jobs=1"], subject: Message(verbatim: name))
        job.limits = .memoryCPUAndFileSize
        job.logLine = "Chunking failed"
        job.redactions = [(input, name)]
        return job
    }

    /// Writes adjacent chunks as one WAV file.
    static func joinChunks(_ inputs: [String], to output: String) -> Self {
        var job = Self(["join-chunks", "--out=\(output)"] + inputs, subject: "The recording")
        job.limits = .memoryAndCPU
        return job
    }

    /// Writes a version's report and findings to `report`, and its flagged rows to `rows`.
    static func measure(_ version: DatasetVersion, to report: String, rows: String) -> Self {
        let findings = report + "/findings.json"
        let arguments = [
            "measure", "--json=\(report)/report.json", "--html=\(report)/report.html", "--rows=\(rows)",
            "--findings=\(findings)", "--progress",
        ]
        var job = Self(arguments, on: version) { _ in
            guard FileManager.default.fileExists(atPath: findings) else { throw CocoaError(.fileNoSuchFile) }
        }
        // Exit code 1 means that the data failed a check, which is still a valid report.
        job.exitCodes = [0, 1]
        return job
    }

    /// Trains a project's built-in model.
    static func learn(_ claim: TrainingClaim) -> Self {
        var job = Self(["learn", "\(claim.project)", "\(claim.attempt)"], subject: "The dataset")
        job.credentials = .database
        // The embedding model needs the operator's Python, caches and proxies.
        job.variables = ProcessInfo.processInfo.environment.filter { name, _ in
            ["QUORUM_PYTHON", "QUORUM_INSTALL_COMMAND", "QUORUM_MAX_BATCH"].contains(name)
                || !["QUORUM_", "AWS_"].contains(where: name.hasPrefix)
        }
        job.logLine = "Training failed"
        return job
    }

    /// Trains Whisper, in the folder of a training job.
    static func trainWhisper(
        _ arguments: [String], on version: DatasetVersion, interpreter: String, variables: [String: String]
    ) -> Self {
        var job = Self(["train"] + arguments, subject: Message(verbatim: version.name))
        job.python = (interpreter, "quorum_data.whisper._job")
        job.variables = variables
        job.isResumable = true
        return job
    }

    /// Transcribes the clips that a training has held out, or continues to.
    static func transcribeHeldOut(
        of version: DatasetVersion, to output: String, model: String, prompt: String?, sendsAllChunks: Bool,
        variables: [String: String]
    ) -> Self {
        let arguments = ["predict", "--training-test", "--model=\(model)", "--out=\(output)", "--progress", "--json"]
        var job = Self(arguments, on: version) { output in
            guard output.status != .exited(0) else { return }
            throw try JSONDecoder().decode(IncompletePrediction.self, from: output.whole()).failure
        }
        if sendsAllChunks { job.arguments.append("--all-chunks") }
        if let prompt { job.arguments.append("--prompt=\(prompt)") }
        job.variables = variables
        job.isResumable = true
        job.exitCodes = [0, 1]
        return job
    }

    /// Rewrites uploaded predictions as plain Parquet files.
    package static func readPredictions(in folder: EvaluationFolder) -> Self {
        var job = evaluation("read", in: folder)
        job.inputFailures = .all
        return job
    }

    /// Scores those files and the project's models.
    package static func scorePredictions(in folder: EvaluationFolder, on version: DatasetVersion) -> Self {
        var job = evaluation("score", in: folder)
        job.arguments += version.arguments
        job.credentials = .databaseAndMedia
        job.inputFailures = .codes([
            "usage", "refused", "not_found", "no_column", "unmatched", "ambiguous", "missing_predictions", "invalid",
        ])
        return job
    }

    private static func evaluation(_ step: String, in folder: EvaluationFolder) -> Self {
        var job = Self(["evaluation", step, folder.path], subject: "The upload")
        job.limits = .memoryAndCPU
        job.logLine = "An evaluation failed"
        job.redactions = [(folder.unpacked + "/", ""), (folder.upload, "the upload")]
        job.variables = OptionName.variables(forAPIParameters: [.kind, .missing, .prediction, .question, .slice])
        return job
    }

    /// Converts the recording of a lookup to a plain WAV file. Both are in `folder`.
    package static func decode(_ input: String, to output: String, in folder: String) -> Self {
        var job = Self(["lookup", "decode", input, output], subject: "The recording")
        job.limits = .memoryAndCPU
        job.logLine = "A lookup failed"
        job.redactions = [(folder, "the upload")]
        job.inputFailures = .all
        return job
    }
}

extension ChildJob where Output == LookupOutput {
    /// Compares a text or a recording with a project's tasks.
    ///
    /// - Parameter request: A JSON file with the `LookupRequest`.
    package static func lookup(_ request: String) -> Self {
        var job = Self(["lookup", "compare", request], subject: "The upload") { try $0.decoded() }
        job.credentials = .databaseAndMedia
        job.limits = .memoryAndCPU
        job.logLine = "A lookup failed"
        job.inputFailures = .codes([])
        return job
    }
}

extension ChildJob where Output == [RecutOutput.Levels] {
    /// Writes two adjacent chunks again with other lengths, which are in samples.
    static func recut(_ inputs: [String], first: Int64, second: Int64, to output: String) -> Self {
        let arguments = ["recut", "--out=\(output)", "--first=\(first)", "--second=\(second)"] + inputs
        var job = Self(arguments, subject: "The recording") { output in
            let levels: [RecutOutput.Levels] = try output.decoded()
            guard levels.count == RecutOutput.stems.count else { throw CocoaError(.fileReadCorruptFile) }
            return levels
        }
        job.limits = .memoryAndCPU
        job.logLine = "Cannot move a cut"
        job.inputFailures = .codes([])
        return job
    }
}

extension ChildJob where Output == GateResult? {
    /// Writes a version to a new folder. The result is nil unless the quality gate stopped that.
    ///
    /// - Parameter destination: What lineage calls the export.
    static func export(
        _ version: DatasetVersion, as request: ExportRequest, to output: String, recordedAs destination: String
    ) throws -> Self {
        let arguments = ["export", "--out=\(output)", "--record-as=\(destination)", "--json", "--progress"]
        var job = Self(arguments + (try request.arguments()), on: version) { output in
            output.status == .exited(0) ? nil : try GateRefusal(storedJSON: output.text).error.gate
        }
        job.exitCodes = [0, 1]
        return job
    }
}

extension ChildJob where Output == TrainingResult {
    /// Compares the transcripts of a trained model with those of its base. `before` and `after` are their paths.
    static func scoreTraining(before: String, after: String, on version: DatasetVersion, question: String?) -> Self {
        let arguments = ["evaluation", "training", before, after]
        var job = Self(arguments, on: version) { try TrainingResult(storedJSON: $0.text) }
        if let question { job.arguments.append("--question=\(question)") }
        job.isResumable = true
        return job
    }
}

extension ChildJob where Output == CaptionSummary {
    /// Transcribes the chunks in the manifest `input`, and makes captions of that.
    static func caption(
        _ input: String, of file: CaptionJob, to output: String, model: String, prompt: String?,
        variables: [String: String]
    ) -> Self {
        let arguments = ["predict", input, "--model=\(model)", "--out=\(output)", "--progress", "--json"]
        var job = Self(arguments, subject: Message(verbatim: captionedName)) { output in
            let decoder = JSONDecoder()
            decoder.keyDecodingStrategy = .convertFromSnakeCase
            let summary = try decoder.decode(CaptionSummary.self, from: output.whole())
            if output.status == .exited(0), summary.cues != nil { return summary }
            throw try decoder.decode(IncompletePrediction.self, from: output.whole()).failure
        }
        if let language = file.details.language { job.arguments.append("--language=\(language)") }
        if file.sendsAllChunks { job.arguments.append("--all-chunks") }
        if let prompt { job.arguments.append("--prompt=\(prompt)") }
        job.variables = variables
        job.isResumable = true
        job.redactions = [(input, captionedName)]
        job.exitCodes = [0, 1]
        return job
    }
}

extension ChildJob where Output: Decodable {
    /// Imports, checks or previews a file in `folder`.
    ///
    /// - Parameter actor: Who imports it.
    package static func importFile(
        _ path: String, in folder: String, as request: ImportRequest, to project: ProjectID?, by actor: UserID? = nil,
        isPreview: Bool = false
    ) -> Self {
        let arguments = ["import", path, "--json"] + request.arguments
        var job = Self(arguments, subject: Message(verbatim: request.filename)) { output in
            let line = output.lastLine
            return try APIDecoder.decoder(for: line).decode(Output.self, from: line)
        }
        if let project { job.arguments.append("--project=\(project)") }
        if let actor { job.arguments.append("--actor=\(actor)") }
        if isPreview { job.arguments.append("--preview") }
        job.credentials = .databaseAndMedia
        job.limits = .memoryAndCPU
        job.filename = request.filename
        job.logLine = "An import failed"
        job.redactions = [(path, request.filename), (folder, "the upload")]
        return job
    }

    /// Imports an uploaded transcript, text or archive, as far as its recordings are there.
    static func importUpload(
        _ path: String, in folder: String, of source: Source, as request: ImportRequest, by uploader: UserID?
    ) -> Self {
        var job = importFile(path, in: folder, as: request, to: source.project, by: uploader)
        job.arguments += ["--for-upload"] + source.cutting.kindArguments
        job.filename = source.filename
        job.read = { try JSONDecoder().decode(Output.self, from: $0.lastLine) }
        return job
    }

    /// Runs a step of the data check in `folder`.
    ///
    /// - Parameter request: The JSON file that the step reads.
    package static func dataCheck(_ step: String, in folder: String, request: String, to output: String) -> Self {
        var job = Self(["data-check", step, folder, request, output], subject: "The dataset") { try $0.decoded() }
        job.limits = .memoryAndCPU
        job.logLine = "A data check failed"
        job.inputFailures = .all
        return job
    }
}

extension ChildJob {
    /// What messages call a recording that gets captions. They outlive it, so they do not have its name.
    fileprivate static var captionedName: String { "recording" }

    /// A command that reads a frozen version.
    fileprivate init(
        _ arguments: [String], on version: DatasetVersion, read: @escaping @Sendable (ChildOutput) throws -> Output
    ) {
        self.init(arguments + version.arguments, subject: Message(verbatim: version.name), read: read)
        credentials = .databaseAndMedia
    }
}

/// The part of what `quorum predict --json` prints that captions need.
struct CaptionSummary: Decodable {
    struct Mismatch: Decodable { let detected: String }
    struct Warning: Decodable { let message: Message }

    let cues: [CaptionFile.Entry]?
    let transcript: String?
    let places: [PlaceToCheck]
    let warnings: [Warning]
    let languageMismatches: [Mismatch]?
}

/// What `quorum predict --json` prints if it has not predicted everything.
private struct IncompletePrediction: Decodable {
    struct Problem: Decodable { let message: String }

    let failures: [Problem]
    let stopped: Problem?

    var failure: any Error {
        guard let problem = failures.first ?? stopped else { return CocoaError(.fileReadCorruptFile) }
        return CommandFailure("incomplete", problem.message)
    }
}

/// What `quorum export --json` prints if the gate stops it.
private struct GateRefusal: Decodable {
    struct Details: Decodable { let gate: GateResult }

    let error: Details
}

extension DatasetVersion {
    fileprivate var arguments: [String] { ["--project=\(project)", "--version=\(digest)"] }
}

extension Cutting {
    fileprivate var kindArguments: [String] { kind == .whole ? ["--whole"] : kind == .lines ? ["--lines"] : [] }
}
