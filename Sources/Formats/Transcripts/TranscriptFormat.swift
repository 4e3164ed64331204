package import QuorumCore
internal import TableIO

/// A file format for timed transcripts.
package enum TranscriptFormat: String, Sendable, CaseIterable {
    /// The JSON of Whisper and its relatives.
    case whisper
    /// Their TSV and CSV.
    case whisperTable = "whisper-tsv"
    case srt, vtt, sbv, textgrid, eaf, ctm, stm, rttm, audacity

    private static let startLength = 64 << 10

    /// Returns nil if the file is no timed transcript, or cannot be read.
    ///
    /// - Parameter name: The file's own name, if `path` has another.
    package init?(detecting path: String, name: String? = nil) {
        let start = (try? TableReader.readStart(path, length: Self.startLength, encoding: nil)) ?? ""
        self.init(extension: TableFormat.extension(of: name ?? path), start: start)
    }

    /// - Parameters:
    ///   - extension: In lower case.
    ///   - start: The first kilobytes of the file.
    package init?(extension: String, start: String) {
        let start = Array(start.utf8)
        if TextGrid.recognises(start) {
            self = .textgrid
        } else if ELANDocument.recognises(start) {
            self = .eaf
        } else if let named = Self(rawValue: `extension`), named != .whisper, named != .whisperTable {
            self = named
        } else if RecogniserJSON.recognises(start) {
            self = .whisper
        } else if Captions.recognises(start) {
            self = start.starts(with: "WEBVTT".utf8) ? .vtt : .srt
        } else if ["tsv", "csv"].contains(`extension`), SegmentTable.recognises(start) {
            self = .whisperTable
        } else if `extension` == "txt", AudacityLabels.recognises(start) {
            self = .audacity
        } else {
            return nil
        }
    }

    /// Completes "read as".
    package var title: Message {
        switch self {
        case .whisper: "a recogniser's JSON"
        case .whisperTable: "a table of timed segments"
        case .srt: "SubRip captions"
        case .vtt: "WebVTT captions"
        case .sbv: "YouTube's SBV captions"
        case .textgrid: "a Praat TextGrid"
        case .eaf: "an ELAN document"
        case .ctm: "timed words (CTM)"
        case .stm: "timed utterances (STM)"
        case .rttm: "speaker turns (RTTM)"
        case .audacity: "Audacity's labels"
        }
    }
}
