import Documents
import Foundation
import QuorumCore
import TableIO
import Transcripts

/// The format of a text source.
enum TextFormat: Equatable, Sendable {
    case document(DocumentFormat)
    case subRip
    case webVTT
    case json
    case jsonLines
    case delimited

    /// The name in `source.json`.
    var name: String {
        switch self {
        case .document(let format): format.rawValue
        case .subRip: "srt"
        case .webVTT: "webvtt"
        case .json: "json"
        case .jsonLines: "jsonl"
        case .delimited: "csv"
        }
    }

    /// Whether the format has rows and named columns.
    var isTable: Bool { self == .json || self == .jsonLines || self == .delimited }
    var isCaptions: Bool { self == .subRip || self == .webVTT }

    /// Infers the format from the file extension. Fails if the extension is unsupported.
    init?(fileName: String) {
        if let table = TableFormat(uncompressedPath: fileName) {
            guard table.isText else { return nil }
            self = table.isDelimited ? .delimited : TableFormat.isJSONLines(fileName) ? .jsonLines : .json
            return
        }
        switch URL(fileURLWithPath: fileName).pathExtension.lowercased() {
        case "": self = .document(.plain)
        case TranscriptFormat.vtt.rawValue: self = .webVTT
        case let suffix where TranscriptFormat.captionExtensions.contains(suffix): self = .subRip
        default:
            guard let format = DocumentFormat(fileName: fileName) else { return nil }
            self = .document(format)
        }
    }
}

extension [ChunkInput] {
    /// For each caption file, the input recording with the same base name. Both `talk.srt` and `talk.en.srt` match
    /// `talk.mp3`.
    var recordings: [String?] {
        func stem(_ name: String) -> String { URL(fileURLWithPath: name).deletingPathExtension().lastPathComponent }
        var recordingsByStem: [String: String] = [:]
        for input in self where input.kind != .text && TextFormat(fileName: input.name) == nil {
            recordingsByStem[stem(input.name)] = recordingsByStem[stem(input.name)] ?? input.name
        }
        return map { input in
            guard TextFormat(fileName: input.name)?.isCaptions == true else { return nil }
            return recordingsByStem[stem(input.name)] ?? recordingsByStem[stem(stem(input.name))]
        }
    }
}
