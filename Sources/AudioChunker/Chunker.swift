import Foundation
public import QuorumCore

/// A recording or text file to chunk.
public struct ChunkInput: Sendable, Hashable {
    public let path: String
    /// The name used in records and errors. It defaults to the last path component.
    public let name: String
    /// The medium, or nil to detect it from the file's content and name.
    public let kind: MediaKind?
    /// Where to cut a recording.
    public let cutting: Cutting

    public init(path: String, name: String? = nil, kind: MediaKind? = nil, cutting: Cutting = .pauses) {
        self.path = path
        self.name = name ?? URL(fileURLWithPath: path).lastPathComponent
        self.kind = kind
        self.cutting = cutting
    }
}

/// Cuts recordings into chunks at pauses, and texts into passages.
///
/// ```swift
/// let chunker = Chunker()
/// let reports = try await chunker.chunk([ChunkInput(path: "talk.mp3")], into: "chunks")
/// let manifest = try ChunkManifest.read(directory: "chunks")
/// ```
///
/// By default, chunks cover their source exactly: each starts where the previous one ends. Concatenated, they equal the decoded
/// stream sample for sample, or the text byte for byte. The same input and settings always produce the same bytes.
public struct Chunker: Sendable {
    /// The length limits for audio chunks.
    public var settings: ChunkingSettings
    /// The length limits for text passages.
    public var passages: PassageSettings
    /// The file format of audio chunks.
    public var format: SoundFormat
    /// The voice activity detector that finds pauses.
    public var detector: SpeechDetector
    /// Whether to write speech probabilities to `speech.csv`. This requires the Silero detector.
    public var writesProbabilities = false
    /// The zero-based index of the audio stream to read, or nil for the file's default stream.
    public var stream: Int?
    /// Whether a default stream without speech gives way to a stream with speech, unless `stream` names one.
    public var prefersSpeech = false
    public var channels = ChannelChoice.mix
    /// The output bit depth. If nil, integer sources deeper than 16 bits get 24, and all others get 16.
    public var depth: BitDepth?
    /// The minimum length in seconds of silences to drop, or nil to keep everything.
    public var dropSilence: Double?
    /// The table column that contains the text, or nil for `text`.
    public var column: String?
    /// Whether tables contain text pairs in columns `a` and `b`, with an optional prompt in `column`.
    public var readsPairs = false
    /// The ICU name of the text encoding, or nil to detect it.
    public var encoding: String?
    /// The output sample rate, or nil to keep the source's.
    public var rate: Int?
    /// A BCP 47 language tag that selects the sentence rules and is copied to the records.
    public var language: String?
    /// The number of threads that write chunks. It does not affect the output.
    ///
    /// With 1, a single thread decodes, analyses and writes. With more, these steps overlap.
    public var workers: Int

    /// Creates a chunker. If `workers` is nil, it uses one thread per core that the process may use.
    public init(
        settings: ChunkingSettings = .default, passages: PassageSettings = .default, format: SoundFormat = .flac,
        detector: SpeechDetector = .energy(), rate: Int? = nil, language: String? = nil, workers: Int? = nil
    ) {
        self.settings = settings
        self.passages = passages
        self.format = format
        self.detector = detector
        self.rate = rate
        self.language = language
        self.workers = max(1, workers ?? Processors.count)
    }

    /// Chunks the inputs on background threads and creates `directory` atomically.
    ///
    /// With one input, `directory` contains `chunks.jsonl`, `source.json`, and the audio and waveform files. With
    /// several, each input gets a subfolder named after it, and a top-level `chunks.jsonl` lists all chunks.
    ///
    /// If a run with several inputs is interrupted, the finished ones are kept in a hidden folder next to `directory`.
    /// The next run reuses them if their content and the settings are unchanged.
    ///
    /// - Parameter progress: Called on an arbitrary thread with the fraction completed, 0...1.
    /// - Returns: One report per input, in input order.
    public func chunk(
        _ inputs: [ChunkInput], into directory: String, cancellation: Cancellation = Cancellation(),
        progress: @escaping @Sendable (Double) -> Void = { _ in }
    ) async throws(ChunkingError) -> [SourceReport] {
        let result = await withTaskCancellationHandler {
            await onThread { () throws(ChunkingError) in
                try chunkBlocking(inputs, into: directory, cancellation: cancellation, progress: progress)
            }
        } onCancel: {
            cancellation.cancel()
        }
        return try result.get()
    }

    /// Writes only the audio and waveform files of one input's chunks into an existing folder, blocking the thread.
    ///
    /// Nothing is synced, so that the caller can do that once for many inputs.
    package func writeChunks(of input: ChunkInput, into folder: String) throws(ChunkingError) -> ChunkManifest {
        try SourceJob(
            chunker: self, input: input, folder: folder, pathPrefix: "", workers: workers, writesSideFiles: false,
            cancellation: Cancellation(), progress: { _ in }
        ).run()
    }
}
