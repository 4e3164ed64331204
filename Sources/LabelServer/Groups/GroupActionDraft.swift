import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// An expert's action on a group, before validation.
struct GroupActionDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["action": .cases(of: GroupActionRecord.Action.self)]

    let action: String
    /// The group's revision as the expert saw it. The action fails if the group has changed since.
    let revision: Int
    /// The tasks to remove or split off.
    let tasks: [TaskID]?
    /// The groups to merge into this one.
    let groups: [TaskGroupID]?
    /// The label to settle the group's tasks with.
    let label: AnswerText?
    /// The project's error categories that apply to those tasks.
    let errors: [String]?
    let note: String?

    func validated() throws -> GroupAction {
        try Self.validateIDs(tasks, field: "tasks")
        try Self.validateIDs(groups, field: "groups")
        let label = try label.map { try DecisionRules.label($0.text) }
        let errors = try DecisionRules.errors(errors)
        let operation: GroupAction.Operation =
            switch try FieldRules.choice(action, field: "action", of: GroupActionRecord.Action.self) {
            case .confirm: .confirm
            case .dissolve: .dissolve
            case .remove: .remove(tasks ?? [])
            case .split: .split(tasks ?? [])
            case .merge: .merge(groups ?? [])
            // A missing label fails validation like an empty one.
            case .settle: .settle(try label ?? DecisionRules.label(""), errors: errors)
            }
        return GroupAction(operation, revision: revision, note: try DecisionRules.note(note))
    }

    private static func validateIDs<Entity>(_ ids: [Identifier<Entity>]?, field: String) throws {
        if let invalid = ids?.first(where: { $0.value < 1 }) {
            throw DomainError.invalid(field, "The field \"\(field)\" contains \(invalid); IDs start at 1.")
        }
    }
}
