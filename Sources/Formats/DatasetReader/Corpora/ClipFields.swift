internal import QuorumCore

/// Which of a record's fields says what about a clip.
package struct ClipFields {
    package enum Role: CaseIterable, Sendable {
        case audio, id, transcript, label, hypothesis, annotator, speaker, group, language, split, start, end

        /// In snake case, most likely first.
        package var names: [String] {
            switch self {
            case .audio: RoleNames.audio
            case .id: RoleNames.clipIDs
            case .transcript: RoleNames.transcripts
            // A genre is a feature of a text, but usually the label of a recording.
            case .label: RoleNames.labels + ["genre"]
            case .hypothesis: ["pred_text"]
            case .annotator: ["annotator"]
            case .speaker: RoleNames.speakers
            case .group: ["group"]
            case .language: RoleNames.languages
            case .split: RoleNames.splits
            case .start: RoleNames.starts
            case .end: RoleNames.ends
            }
        }
    }

    /// The columns that the user chose, and the roles that get no column.
    package struct Choices: Sendable {
        package var names: [Role: String] = [:]
        package var ignored: Set<Role> = []

        package init() {}
    }

    package private(set) var names: [Role: String] = [:]
    /// The fields that look like labels, but were not chosen.
    package private(set) var otherLabels: [String] = []

    /// - Parameter fits: Whether a field's value is an answer to the project's question.
    init(_ fields: [String], _ choices: Choices, kind: TaskKind?, fits: (String) -> Bool) {
        let bySnakeCase = Dictionary(fields.sorted().map { (ColumnName.snakeCased($0), $0) }) { first, _ in first }
        for role in Role.allCases where !choices.ignored.contains(role) {
            // In a transcription project, the label is the transcript.
            let isAnswer = role == .transcript && kind == .transcription
            if let chosen = choices.names[role] ?? (isAnswer ? choices.names[.label] : nil) {
                names[role] = fields.contains(chosen) ? chosen : bySnakeCase[ColumnName.snakeCased(chosen)]
                continue
            }
            var candidates = role.names.compactMap { bySnakeCase[$0] }
            if role == .label, let fitting = candidates.first(where: fits) ?? candidates.first {
                otherLabels = candidates.filter { $0 != fitting }
                candidates = [fitting]
            }
            names[role] = candidates.first
        }
    }
}
