import LabelServices
import LabelStore
import QuorumCore

struct DraftsJSON: Codable, Sendable {
    /// The texts to verify, as in a served task.
    let drafts: [String: JSONTree]
    /// The answers that can no longer change.
    let committed: String?

    init(_ offered: OfferedDrafts, of form: Form, in task: TaskID, for annotator: UserID) {
        committed = offered.committed
        drafts = offered.texts.reduce(into: [:]) { drafts, entry in
            let lists = entry.value.map {
                JSONTree.array(ShownOrder.shuffled($0, in: task, for: annotator).map(JSONTree.string))
            }
            drafts[entry.key] = form[question: entry.key]?.each == nil ? lists.first ?? .array([]) : .array(lists)
        }
    }
}
