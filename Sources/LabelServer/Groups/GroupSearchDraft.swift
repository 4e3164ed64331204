import LabelServices
import QuorumCore
import ServiceRecords

/// The options of a search for groups of similar tasks, before validation.
struct GroupSearchDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["basis": .cases(of: TaskGroup.Basis.self)]

    /// What to compare the tasks by.
    let basis: String
    /// The minimum similarity. At 1, only identical texts are grouped.
    let likeness: Double?
    /// Whether to group texts that say the same in other words, and not those with similar letters. The default is false.
    let byMeaning: Bool?
}
