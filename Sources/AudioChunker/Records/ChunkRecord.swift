public import QuorumCore

/// One line of `chunks.jsonl`.
public enum ChunkRecord: Sendable, Equatable {
    case audio(AudioChunkRecord)
    case text(TextChunkRecord)
}

/// The metadata of an audio chunk.
public struct AudioChunkRecord: Sendable, Equatable, Codable {
    /// The source's name and the chunk's index, such as `talk.mp3#4`, or `call.wav#4c1` for split channels.
    public var id: String
    /// Name of the source.
    public var source: String
    public var sourceSHA256: String
    /// The zero-based source channel, or nil for a downmix.
    public var channel: Int?
    /// The zero-based index of the given segment that the chunk was cut at, and that segment's speaker.
    public var segment: Int?
    public var speaker: String?
    public var sampleRate: Int
    /// Samples `[startSample, endSample)` of the decoded stream.
    public var startSample: Int64
    public var endSample: Int64
    /// Seconds on the source's own timeline.
    public var start: Double
    public var end: Double
    /// The path of the audio file, relative to the output folder.
    public var path: String
    /// The path of the waveform (BBC audiowaveform JSON), relative to the output folder.
    public var peaks: String
    /// Why the chunk ends where it does.
    public var cut: CutKind
    /// The length in seconds of the pause at the chunk's end, or 0 for a forced cut or the end of the source.
    public var cutPause: Double
    /// The confidence that the cut at the chunk's end avoids speech, 0...1.
    public var confidence: Double
    /// The fraction of the duration that is speech, 0...1.
    public var speechRatio: Double
    /// Digital silence is reported as −120 dBFS.
    public var peakDBFS: Double
    public var rmsDBFS: Double
    /// The ratio of speech to background noise, or nil if the chunk lacks either.
    public var snrDB: Double?
    /// The number of samples at full scale.
    public var clippedSamples: Int
    public var language: String?

    enum CodingKeys: String, CodingKey {
        case id, source, channel, segment, speaker, start, end, path, peaks, cut, confidence, language
        case sourceSHA256 = "source_sha256"
        case sampleRate = "sample_rate"
        case startSample = "start_sample"
        case endSample = "end_sample"
        case cutPause = "cut_pause"
        case speechRatio = "speech_ratio"
        case peakDBFS = "peak_dbfs"
        case rmsDBFS = "rms_dbfs"
        case snrDB = "snr_db"
        case clippedSamples = "clipped_samples"
    }

    public var duration: Double { Double(endSample - startSample) / Double(sampleRate) }
}

/// The metadata and content of a text passage.
public struct TextChunkRecord: Sendable, Equatable, Codable {
    public var id: String
    public var source: String
    public var sourceSHA256: String
    /// Bytes `[startByte, endByte)` of the source as it is stored, whatever its encoding. For an extracted text, they
    /// are bytes of the extracted text.
    public var startByte: Int64
    public var endByte: Int64
    /// The passage. For a pair, this is the prompt that both texts respond to, and may be empty.
    public var text: String
    /// The texts of a pair; nil for other texts.
    public var a: String?
    public var b: String?
    /// A caption's start and end in seconds; nil for other texts.
    public var start: Double?
    public var end: Double?
    /// Who says a caption, if the file names them.
    public var speaker: String?
    /// The name of a caption's recording, if another input had the same base name.
    public var recording: String?
    /// The one-based number of the caption or table row, not counting the header; nil for running text.
    public var row: Int?
    /// The one-based page of a PDF on which the passage begins.
    public var page: Int?
    public var language: String?

    enum CodingKeys: String, CodingKey {
        case id, source, text, a, b, language, start, end, speaker, recording, row, page
        case sourceSHA256 = "source_sha256"
        case startByte = "start_byte"
        case endByte = "end_byte"
    }
}

extension ChunkRecord: Codable {
    public init(from decoder: any Decoder) throws {
        let keys = try decoder.container(keyedBy: TextChunkRecord.CodingKeys.self)
        if keys.contains(.startByte) {
            self = .text(try TextChunkRecord(from: decoder))
        } else {
            self = .audio(try AudioChunkRecord(from: decoder))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        switch self {
        case .audio(let record): try record.encode(to: encoder)
        case .text(let record): try record.encode(to: encoder)
        }
    }
}
