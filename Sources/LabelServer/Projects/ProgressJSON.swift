import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct ProgressJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Progress"

    struct Annotator: Codable, Sendable {
        let id: UserID
        /// The person's name.
        let name: String
        /// The number of their answers.
        let annotations: Int
        /// How many of their answers to settled tasks match the consensus.
        let agreed: Int
        /// How many of their answers are to settled tasks, which have a final label.
        let settled: Int
    }

    /// The number of answers by the caller.
    let mine: Int
    /// The number of sources by state. Like the following fields, it is only for roles that may see results.
    var sources: [String: Int]?
    /// The number of tasks by state.
    var tasks: [String: Int]?
    /// The number of answers.
    var annotations: Int?
    /// The counts of each person who has answered.
    var annotators: [Annotator]?
}

extension ProgressJSON {
    init(_ progress: ProjectProgress, for user: User) {
        mine = progress.annotators.first { $0.user == user.id }?.annotations ?? 0
        sources = Self.counts(progress.sources)
        tasks = Self.counts(progress.tasks)
        annotations = progress.annotations
        annotators = progress.annotators.map {
            Annotator(
                id: $0.user, name: $0.name, annotations: $0.annotations, agreed: $0.agreedWithConsensus,
                settled: $0.settledAnnotations)
        }
    }

    /// Counts by state name, including the zeros.
    static func counts<State: CaseIterable & RawRepresentable<String> & Hashable>(_ counts: [State: Int])
        -> [String: Int]
    {
        Dictionary(uniqueKeysWithValues: State.allCases.map { ($0.rawValue, counts[$0] ?? 0) })
    }
}
