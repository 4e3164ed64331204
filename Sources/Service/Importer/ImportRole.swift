/// What a column means to an import.
package enum ImportRole: String, Sendable, CaseIterable {
    case id, task, text, audio, a, b, group, label, annotator, at, prediction, score, scores, model
    case taskNumber = "task_number"
    /// The columns from here on belong to predictions, and cannot be renamed.
    case source, start, end, words, reason
    case sourceSHA256 = "source_sha256"

    /// The roles whose column the user can name.
    package static let renamable = Array(allCases.prefix { $0 != .source })

    /// The column of reasons where a form has a field or question that is called `reason`.
    package static let otherReasonColumn = "model_reason"
}

extension ImportColumns {
    /// The column that the user named for a role, or nil if it has its default name.
    func specified(_ role: ImportRole) -> String? { self[role] == ImportColumns()[role] ? nil : self[role] }

    /// The name of the column for a role.
    subscript(role: ImportRole) -> String {
        switch role {
        case .id: id
        case .task: task
        case .taskNumber: taskNumber
        case .text: text
        case .audio: audio
        case .a: a
        case .b: b
        case .group: group
        case .label: label
        case .annotator: annotator
        case .at: at
        case .prediction: prediction
        case .score: score
        case .scores: scores
        case .model: model
        case .source, .sourceSHA256, .start, .end, .words, .reason: role.rawValue
        }
    }
}
