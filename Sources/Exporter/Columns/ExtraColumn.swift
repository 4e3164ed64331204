package import QuorumCore

/// An optional group of columns.
package enum ExtraColumn: String, Sendable, Codable, CaseIterable, Comparable {
    case softLabels = "soft-labels"
    case weight, annotators, normalized, speaker
    case wordTimes = "word-times"
    case imported

    /// One line for the command's help.
    package var summary: Message {
        switch self {
        case .softLabels: "the number and share of votes for each answer"
        case .weight: "a sample weight from agreement and annotator reliability"
        case .annotators: "each annotator's pseudonym and answer"
        case .normalized: "the transcript in lower case, without punctuation"
        case .speaker: "the speaker of a recording"
        case .wordTimes: "each word with its start and end in seconds of the source, and whether they are estimated"
        case .imported: "each imported column, with its own name and type"
        }
    }

    /// Why the columns do not apply to such examples, or nil if they do.
    package func obstacle(kind: TaskKind, hasAudio: Bool) -> Message? {
        switch self {
        case .normalized where kind.answerShape != .text, .wordTimes where kind != .transcription:
            "a \(kind.rawValue) project has no transcripts"
        case .speaker where !hasAudio, .wordTimes where !hasAudio: "the version has no recordings"
        default: nil
        }
    }

    /// Parses names, comma-separated lists of names, and `all`.
    package static func parse(_ names: [String]) throws(ExportError) -> Set<ExtraColumn> {
        var columns: Set<ExtraColumn> = []
        for name in names.flatMap({ $0.split { $0 == "," || $0.isWhitespace } }) {
            if name == "all" {
                columns.formUnion(allCases)
            } else if let column = name == "normalised" ? .normalized : ExtraColumn(rawValue: String(name)) {
                columns.insert(column)
            } else {
                throw ExportError(
                    .invalidSettings, "columns", "\"\(name)\" is unknown",
                    remedy: "choose from \(allCases.map(\.rawValue).joined(separator: ", ")) or all")
            }
        }
        return columns
    }

    package static func < (a: ExtraColumn, b: ExtraColumn) -> Bool { a.rawValue < b.rawValue }
}
