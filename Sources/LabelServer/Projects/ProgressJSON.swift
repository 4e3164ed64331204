import LabelServices
import LabelStore
import QuorumCore

struct ProgressJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Progress"

    struct Annotator: Codable, Sendable {
        let id: UserID
        let name: String
        let annotations: Int
        /// How many of their answers to settled tasks match the consensus.
        let agreed: Int
        /// How many of their answers are to settled tasks, which have a final label.
        let settled: Int
    }

    /// The number of answers by the caller.
    let mine: Int
    /// This and the following fields are only for roles that may see results.
    var sources: [String: Int]?
    var tasks: [String: Int]?
    var annotations: Int?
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
