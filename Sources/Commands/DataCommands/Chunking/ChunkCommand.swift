public import ArgumentParser
public import AudioChunker
import CommandSupport
import Foundation
public import QuorumCore

/// `quorum chunk`: cuts recordings at pauses and texts into passages.
struct ChunkCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "chunk",
        abstract: "Split recordings into chunks at pauses, and texts into passages.",
        discussion: """
            Reads WAV, FLAC, MP3, M4A, MP4, MOV, MKV, WebM, Ogg, Opus, AAC, NIST SPHERE and more, and plain text, \
            Markdown, HTML, DOCX, EPUB, PDF, captions and tables. \
            Writes DIR/chunks.jsonl with one line per chunk, DIR/source.json, and an audio and a waveform file for \
            each chunk. With several inputs, each gets its own subfolder and DIR/chunks.jsonl lists all chunks.

            Pauses are detected by signal level. If the Silero voice activity model is installed, cuts also avoid \
            speech that is masked by music or noise or is far from the microphone.

            DIR is written atomically. By default, chunks cover their source exactly, sample for sample or byte for byte.
            """)

    @Argument(help: "Recordings, videos or texts.")
    var input: [String]

    @Option(help: ArgumentHelp("The folder to write; it must not exist.", valueName: "dir"))
    var out: String

    @Option(help: ArgumentHelp("The minimum length of a chunk.", valueName: "seconds"))
    var min = ChunkingSettings.default.minimum

    @Option(help: ArgumentHelp("The maximum length of a chunk.", valueName: "seconds"))
    var max = ChunkingSettings.default.maximum

    @Option(help: ArgumentHelp("The shortest pause worth cutting at.", valueName: "seconds"))
    var pause = ChunkingSettings.default.pause

    @OptionGroup var cuts: CutOptions

    @Option(help: "The audio format of the chunks: flac or wav.")
    var format = SoundFormat.flac

    @Option(help: ArgumentHelp("Sample rate of the chunks (default: the source's).", valueName: "hz"))
    var rate: Int?

    @OptionGroup var speech: SpeechOptions

    @Option(help: ArgumentHelp("The number of threads (default: one per processor).", valueName: "n"))
    var jobs: Int?

    @Option(help: ArgumentHelp("The audio stream to cut, counted from 0 (default: one with speech).", valueName: "n"))
    var stream: Int?

    @Flag(help: "Cut the file's default audio stream even if only another stream has speech.")
    var defaultStream = false

    @Option(
        help: ArgumentHelp(
            "mix (downmix to mono), split (cut each channel on its own, without its silences), or a channel number from 0.",
            valueName: "mix|split|n"))
    var channels = ChannelChoice.mix

    @Option(
        help: ArgumentHelp("Bits per sample: 16 or 24 (default: 24 if the source has more than 16).", valueName: "n"))
    var bits: BitDepth?

    @Option(
        help: ArgumentHelp(
            "Leave out stretches without speech of at least this length; source.json lists them.", valueName: "seconds")
    )
    var dropSilence: Double?

    @Option(
        help: ArgumentHelp("The column of a table that holds the text (default: text).", valueName: "name"))
    var column: String?

    @Flag(help: "Read one pair of texts per row from the columns a and b of a CSV or JSONL file.")
    var pairs = false

    @Option(
        help: ArgumentHelp("The text encoding, such as windows-1252 (default: detected).", valueName: "name"))
    var encoding: String?

    @Option(help: "The kind of input: audio or text (default: detected).")
    var kind: MediaKind?

    @Option(help: ArgumentHelp("Language of the inputs, such as en or pt-BR.", valueName: "tag"))
    var language: String?

    @Option(help: ArgumentHelp("The file name to record for the input instead of its own.", valueName: "filename"))
    var name: String?

    @Option(help: ArgumentHelp("Limit this process's address space.", valueName: "bytes"))
    var limitMemory: UInt64?

    @Option(help: ArgumentHelp("Limit this process's processor time.", valueName: "seconds"))
    var limitCPU: UInt64?

    @Option(help: ArgumentHelp("Limit the size of any file this process writes.", valueName: "bytes"))
    var limitFileSize: UInt64?

    @Flag(help: "Write lines such as \"progress 0.25\" to standard error.")
    var progress = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func validate() throws {
        if let rate, !(1000...384_000).contains(rate) {
            throw ValidationError("--rate \(rate) is out of range; give 1000 to 384000.")
        }
        if let jobs, jobs < 1 { throw ValidationError("--jobs \(jobs) is out of range; give 1 or more.") }
        if name != nil, input.count > 1 { throw ValidationError("--name requires a single input.") }
        if let stream, stream < 0 { throw ValidationError("--stream \(stream) is out of range; streams count from 0.") }
        if stream != nil, defaultStream { throw ValidationError("Give either --stream or --default-stream.") }
        if let dropSilence, !(1...3600).contains(dropSilence) {
            throw ValidationError("--drop-silence \(dropSilence) is out of range; give 1 to 3600 seconds.")
        }
        _ = try settings()
    }

    func run() async throws {
        let cancellation = Cancellation()
        let signals = SignalWatch([SIGINT, SIGTERM, SIGXCPU]) { cancellation.cancel() }
        defer { signals.stop() }
        let progressLine = ProgressLine(progress ? .lines : json ? .none : .inPlace)
        do {
            ResourceLimits.returnLargeBlocks()
            if !ResourceLimits.forbidNetwork() {
                let warning = "warning: this kernel cannot block the decoders' network access\n"
                FileHandle.standardError.write(Data(warning.utf8))
            }
            try ResourceLimits(memory: limitMemory, processorSeconds: limitCPU, fileSize: limitFileSize).apply()
            var chunker = Chunker(
                settings: try settings(), format: format, detector: try speech.makeDetector(), rate: rate,
                language: language,
                workers: jobs)
            chunker.stream = stream
            chunker.prefersSpeech = !defaultStream
            chunker.channels = channels
            chunker.depth = bits
            chunker.dropSilence = dropSilence
            chunker.column = column
            chunker.readsPairs = pairs
            chunker.encoding = encoding
            chunker.writesProbabilities = speech.probabilities
            let name = name ?? CurrentProcess.filename
            let inputs = zip(input, try cuts.cuttings(of: input.map { name ?? $0 })).map {
                ChunkInput(path: $0, name: name, kind: kind, cutting: $1)
            }
            let reports = try await chunker.chunk(
                inputs, into: out, cancellation: cancellation, progress: progressLine.show)
            progressLine.clear()
            try printResult(reports)
        } catch let error as ChunkingError {
            progressLine.clear()
            try failure(error, signal: signals.received).report(json: json)
        } catch let failure as CommandFailure {
            try failure.report(json: json)
        }
    }

    private func settings() throws -> ChunkingSettings {
        do {
            return try ChunkingSettings(minimum: min, maximum: max, pause: pause)
        } catch {
            throw ValidationError(error.description)
        }
    }

    private func printResult(_ reports: [SourceReport]) throws {
        if json {
            print(try CommandOutput.json(Outcome(out: out, sources: reports)))
            return
        }
        for report in reports {
            let length = report.duration.map { " from \(($0 * 100).rounded() / 100) s" } ?? ""
            let noun = (report.kind == .audio ? "chunk" : "passage") + (report.chunks == 1 ? "" : "s")
            print("\(report.source): \(report.chunks) \(noun)\(length)")
            for warning in report.warnings { print("  warning: \(warning)") }
            for damage in report.decoderErrors { print("  damaged \(damage)") }
        }
        print("Wrote \(out)")
    }

    private func failure(_ error: ChunkingError, signal: Int32?) -> CommandFailure {
        guard signal == SIGXCPU else {
            return error.commandFailure.stopped(by: signal)
        }
        return CommandFailure(
            error.code.rawValue,
            "\(error.path): it takes more than the allowed \(limitCPU ?? 0) s of processor time; raise --limit-cpu",
            path: error.path)
    }
}

/// What `--json` prints.
private struct Outcome: Encodable {
    let out: String
    let sources: [SourceReport]
}

extension SoundFormat: ExpressibleByArgument {}
extension MediaKind: ExpressibleByArgument {}

extension BitDepth: ExpressibleByArgument {}

extension ChannelChoice: ExpressibleByArgument {
    public init?(argument: String) {
        switch argument {
        case "mix": self = .mix
        case "split": self = .split
        default:
            guard let channel = Int(argument), channel >= 0 else { return nil }
            self = .one(channel)
        }
    }

    public var defaultValueDescription: String { "mix" }
}
