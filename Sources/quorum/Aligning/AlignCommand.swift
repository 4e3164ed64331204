import ArgumentParser
import BatchPrediction
import CommandSupport
import DataMeasures
import Documents
import DurableFiles
import Foundation
import ModelClient
import QuorumCore
import TableIO

/// `quorum align`: gives each chunk of a recording its part of an untimed text.
struct AlignCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "align",
        abstract: "Align an untimed text, such as a book, with its recording (forced alignment).",
        discussion: """
            The text is matched with timed words. They come from a transcript (--transcript), or from an ASR \
            model (--model), whose output is kept beside --out as NAME.heard.jsonl. The same \
            command continues an interrupted run.

            Writes one JSON line for each chunk, and lists what the reader skipped and added. Skipped text is in no \
            chunk. Words that need checking have a confidence below 0.5. Add the result to a project with \
            quorum import FILE --as predictions.

            Exits with 0 on success, 1 if the ASR model failed, and 2 for bad input or a text that does not match.
            """)

    @Argument(help: ArgumentHelp("The true text: plain, Markdown, HTML, DOCX, EPUB or PDF.", valueName: "text"))
    var text: String

    @Argument(
        help: ArgumentHelp(
            "A recording, or a folder that quorum chunk wrote. The output of quorum predict needs neither.",
            valueName: "recording"))
    var recording: String?

    @Option(help: ArgumentHelp("The JSON Lines file to write.", valueName: "file"))
    var out: String

    @Option(
        help: ArgumentHelp(
            "Timed words: the output of quorum predict or Whisper, captions, TextGrid, EAF or CTM.", valueName: "file"))
    var transcript: String?

    @Option(help: ArgumentHelp("Language of the recording, such as en or pt-BR.", valueName: "tag"))
    var language: String?

    @Option(help: ArgumentHelp("The text's encoding, such as windows-1252 (default: detected).", valueName: "name"))
    var encoding: String?

    @OptionGroup(title: "ASR model") var model: ModelOptions

    @OptionGroup(title: "Limits and prices") var limits: ModelLimitOptions

    @Flag(help: "Also send what failed in an earlier run and may have been billed.")
    var retryFailed = false

    @Flag(help: "Write lines such as \"progress 0.25\" to standard error.")
    var progress = false

    @Flag(help: "Print the report, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard (transcript != nil) != model.isSpecified else {
            throw ValidationError("Give either --transcript, or an ASR model with --model.")
        }
        if model.isSpecified, recording == nil { throw ValidationError("Give the recording after the text.") }
        guard TableFormat.isJSONLines(out) else {
            throw ValidationError("--out must be a file whose name ends in .jsonl, such as drafts.jsonl.")
        }
        if [text, recording, transcript].contains(where: { $0.map { InputFinder.isSameFile($0, out) } == true }) {
            throw ValidationError("\(out) is both an input and the output; choose another --out.")
        }
    }

    func run() async throws {
        let status = StatusLine(isShown: !json, printsLines: progress)
        try await CommandFailure.reporting(json: json) {
            defer { status.clear() }
            // A text that cannot be read must not cost a run of the recogniser.
            let document = try Document(path: text, name: text, encoding: encoding)
            for warning in document.warnings { status.print("warning: \(text): \(warning)") }
            let (rows, report) = try await reading(status).align(document.text, from: text, out: out)
            try AtomicFile.write(rows.utf8, to: out)
            status.finish()
            let summary = report.lines.map(TerminalText.plain).joined(separator: "\n")
            print(json ? try CommandOutput.json(report, keys: .convertToSnakeCase) : summary)
        }
    }

    private func reading(_ status: StatusLine) async throws -> Reading {
        let finder = ReadingFinder(text: text, out: out, status: status)
        if let transcript { return try await finder.reading(of: recording, transcript: transcript) }
        let heard = (out as NSString).deletingPathExtension + ".heard.jsonl"
        let summary = try await PredictionRun(
            model: model, limits: limits, reading: InputSettings(language: language), out: heard,
            retriesFailed: retryFailed,
            status: status
        ).perform(on: recording.map { [$0] } ?? [])
        guard summary.isComplete else {
            // Text would count as skipped wherever the recogniser has not listened.
            status.clear()
            FileHandle.standardError.write(Data((summary.text + "\n").utf8))
            throw CommandFailure(
                summary.stopped?.code ?? "incomplete",
                summary.stopped?.message ?? "the ASR model left chunks out; run the command again", exitCode: 1)
        }
        return try await finder.reading(of: nil, transcript: heard)
    }
}
