internal import DatasetReader
internal import QuorumCore

/// Which of a record's fields says what about a clip.
struct ClipFields {
    enum Role: CaseIterable {
        case audio, id, transcript, label, hypothesis, annotator, speaker, group, language, split, start, end

        /// In snake case, most likely first.
        var names: [String] {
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

        /// The role by which the user can choose or ignore its column.
        var option: ImportRole? {
            switch self {
            case .audio: .audio
            case .id: .id
            case .transcript: .text
            case .label: .label
            case .hypothesis: .prediction
            case .annotator: .annotator
            case .group: .group
            case .speaker, .language, .split, .start, .end: nil
            }
        }

        /// The column that the user chose, if any.
        func chosenName(in columns: ImportColumns) -> String? {
            option.flatMap { columns[$0] == ImportColumns()[$0] ? nil : columns[$0] }
        }
    }

    private(set) var names: [Role: String] = [:]
    /// The fields that look like labels, but were not chosen.
    private(set) var otherLabels: [String] = []

    /// - Parameter fits: Whether a field's value is an answer to the project's question.
    init(_ fields: [String], _ columns: ImportColumns, kind: TaskKind?, fits: (String) -> Bool) {
        let bySnakeCase = Dictionary(fields.sorted().map { (ColumnName.snakeCased($0), $0) }) { first, _ in first }
        for role in Role.allCases where role.option.map(columns.ignored.contains) != true {
            // In a transcription project, the label is the transcript.
            let isAnswer = role == .transcript && kind == .transcription
            if let chosen = role.chosenName(in: columns) ?? (isAnswer ? Role.label.chosenName(in: columns) : nil) {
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

extension JSONTree {
    /// The value as a cell of a table would show it, or nil if it is null or empty.
    var nonEmptyCell: String? {
        switch self {
        case .null, .string(""): nil
        case .string(let text), .number(let text): text
        case .bool, .array, .object: json
        }
    }

    /// A time such as `65.5`, `65,5` or `1:05.5`. `1,500` is none, because its comma may separate thousands.
    var seconds: Double? {
        if let finiteNumber { return finiteNumber }
        guard let parts = text?.trimmed.split(separator: ":"), (1...3).contains(parts.count),
            parts.count > 1 || parts[0].dropLast(3).last != ","
        else { return nil }
        let total = parts.reduce(0.0) { $0 * 60 + (Double($1.replacing(",", with: ".")) ?? .nan) }
        return total.isFinite ? total : nil
    }

    /// A finite number, also if it is written as a string.
    var finiteNumber: Double? { (numeral ?? text).flatMap { Double($0) }.flatMap { $0.isFinite ? $0 : nil } }
}
