package import QuorumCore
internal import TableIO

/// A file format for timed transcripts.
package enum TranscriptFormat: String, Sendable, CaseIterable {
    /// The JSON of Whisper and other recognisers.
    case whisper
    /// Their TSV and CSV, and any other table of timed segments.
    case whisperTable = "whisper-tsv"
    case srt, vtt, sbv, textgrid, eaf, ctm, stm, rttm, audacity, chat, trs, ass

    /// The extensions that mark a file as a transcript, in lower case and without the dot.
    package static let fileExtensions = allCases.flatMap(\.extensions)
    /// The extensions of the captions that can also be read as a text without a recording.
    package static let captionExtensions = [Self.srt, .vtt, .sbv].flatMap(\.extensions)

    private static let startLength = 64 << 10

    /// Empty for a format whose files have the extension of a table or of plain text.
    private var extensions: [String] {
        switch self {
        case .whisper, .whisperTable, .audacity: []
        case .srt, .vtt, .sbv, .textgrid, .eaf, .ctm, .stm, .rttm, .trs: [rawValue]
        case .chat: ["cha"]
        case .ass: ["ass", "ssa"]
        }
    }

    /// Returns nil if the file is no timed transcript, or cannot be read.
    ///
    /// - Parameter name: The file's own name, if `path` has another.
    package init?(detecting path: String, name: String? = nil) {
        let start = (try? TableReader.readStart(path, length: Self.startLength, encoding: nil)) ?? ""
        var options = TableOptions()
        options.name = name
        self.init(extension: TableFormat.extension(of: name ?? path), start: start) {
            SegmentTable.firstRows(of: path, options) != nil
        }
    }

    /// - Parameters:
    ///   - extension: In lower case.
    ///   - start: The first kilobytes of the file.
    ///   - isTimedTable: Called only for a file that may be a table, and has no other format.
    package init?(extension: String, start: String, isTimedTable: () -> Bool) {
        let start = Array(start.utf8)
        if TextGrid.recognises(start) {
            self = .textgrid
        } else if ELANDocument.recognises(start) {
            self = .eaf
        } else if Self.chat.extensions.contains(`extension`) || CHATDocument.recognises(start) {
            self = .chat
        } else if TranscriberDocument.recognises(start) {
            self = .trs
        } else if `extension` == "ssa" || SubStationScript.recognises(start) {
            self = .ass
        } else if let named = Self(rawValue: `extension`), ![.whisper, .whisperTable, .chat].contains(named) {
            self = named
        } else if RecogniserJSON.recognises(start) || WordListJSON(start).isRecognised {
            self = .whisper
        } else if Captions.recognises(start) {
            self = start.starts(with: "WEBVTT".utf8) ? .vtt : .srt
        } else if `extension` == "txt", AudacityLabels.recognises(start) {
            self = .audacity
        } else if Self.mayBeTimedTable(`extension`) || `extension` == "txt" && start.contains(0x09),
            isTimedTable()
        {
            self = .whisperTable
        } else {
            return nil
        }
    }

    /// Whether a file with this extension can be a table of timed segments. The recognisers' readers judge `.json`.
    private static func mayBeTimedTable(_ fileExtension: String) -> Bool {
        TableFormat(fileExtension: fileExtension)?.mayBeTranscript == true
            && !TableFormat.isJSONDocument("." + fileExtension)
    }

    /// Completes "read as".
    package var title: Message {
        switch self {
        case .whisper: "an ASR model's JSON"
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
        case .chat: "a CHAT transcript"
        case .trs: "a Transcriber file"
        case .ass: "SubStation Alpha captions"
        }
    }
}
