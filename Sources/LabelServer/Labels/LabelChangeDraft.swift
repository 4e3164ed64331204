import DatasetReader
import LabelServices
import LabelStore
import QuorumCore

/// A request to change a project's labels, before validation.
struct LabelChangeDraft: Decodable, Sendable, ConstrainedSchema {
    enum Action: String, Decodable, CaseIterable, Sendable {
        case add, reorder, rename, merge, retire, restore
    }

    static let constraints: [String: JSONSchema] = ["to": .nonEmptyString]

    /// What to do with the labels.
    let action: Action
    /// The question of a form whose labels these are.
    let question: String?
    /// The labels to act on, or for `reorder` the labels in their new order.
    let labels: [String]
    /// The new name for `rename`, or the label that remains after `merge`.
    let to: String?
    /// Unless this is true, the request only previews the change.
    let confirm: Bool?

    /// - Throws: `DomainError` that names the invalid field.
    func validated(inTree isTree: Bool) throws -> LabelChange {
        let limits: LabelLimits = isTree ? .tree : .list
        guard (1...limits.count).contains(labels.count) else {
            throw DomainError.invalid("labels", "List 1 to \(limits.count) labels; got \(labels.count).")
        }
        let labels = try ProjectDraft.validLabels(isTree ? PathNotation.paths(labels) : labels, limits: limits)
        let to = isTree ? self.to.map { PathNotation.path($0) } : self.to
        guard to == nil || action == .rename || action == .merge else {
            throw DomainError.invalid("to", "Only \"rename\" and \"merge\" take \"to\"; leave it out.")
        }
        switch action {
        case .add: return .add(labels)
        case .reorder: return .reorder(labels)
        case .retire: return .retire(labels)
        case .restore: return .restore(labels)
        case .merge: return .merge(labels, into: try Self.target(to, limits: limits))
        case .rename:
            guard labels.count == 1 else {
                throw DomainError.invalid("labels", "Rename one label at a time, or merge several.")
            }
            return .rename(labels[0], to: try Self.target(to, limits: limits))
        }
    }

    private static func target(_ to: String?, limits: LabelLimits) throws -> String {
        guard let to, !FieldRules.trimmed(to).isEmpty else {
            throw DomainError.invalid("to", "The new name is missing; enter one.")
        }
        return try FieldRules.name(to, field: "to", maxLength: limits.length)
    }
}
