import LabelServices
import QuorumCore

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
}
