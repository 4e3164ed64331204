import QuorumCore
import ServiceRecords

/// The settings of a project, before validation. `ProjectJSON` documents the fields.
package struct ProjectDraft: Decodable, Sendable, ConstrainedSchema {
    static let kinds = TaskKind.standalone + [.form]
    package static let constraints: [String: JSONSchema] = [
        "name": .nonEmptyString,
        "kind": .enumeration(kinds.map(\.rawValue)),
        "policy": .nonEmptyString,
        "match": .cases(of: QuorumMatch.self),
        "tolerance": .range(0...Int.max),
    ]

    /// How recordings are cut, in seconds.
    struct Chunking: Decodable, Sendable {
        let min: Double?
        let max: Double?
        let pause: Double?
    }

    struct Scale: Codable, Sendable {
        /// The lowest rating.
        let lowest: Int
        /// The highest rating.
        let highest: Int
    }

    struct ScaleEnds: Codable, Sendable {
        /// What the lowest rating means.
        let lowest: String?
        /// What the highest rating means.
        let highest: String?
    }

    struct Adjudication: Decodable, Sendable, ConstrainedSchema {
        static let constraints: [String: JSONSchema] = ["experts": .range(AdjudicationPolicy.expertRange)]

        let experts: Int?
        let errorKinds: [String]?
    }

    struct Gold: Decodable, Sendable, ConstrainedSchema {
        static let constraints: [String: JSONSchema] = ["min_answers": .range(1...Int.max)]

        let rate: Double?
        let feedback: Bool?
        let minAccuracy: Double?
        let minAnswers: Int?
    }

    /// How tasks are served to annotators.
    struct Dispatch: Decodable, Sendable, ConstrainedSchema {
        static let constraints: [String: JSONSchema] = ["order": .cases(of: DispatchPolicy.Order.self)]

        let order: String?
        let seed: Seed?
        let ownUploads: Bool?
        let prefill: Bool?
        let holdout: Double?
    }

    let name: String
    /// The kind of its only question. Give either this or `form`.
    let kind: String?
    let form: FormJSON?
    let question: String?
    let guidelines: String?
    let labels: [String]?
    let labelDescriptions: [String: String]?
    let scale: Scale?
    let scaleEnds: ScaleEnds?
    /// The quorum policy. With `2/3`, two matching answers settle a task, and it gets at most three.
    let policy: String
    let match: String?
    let tolerance: Int?
    let overlap: Double?
    let similarity: Double?
    let normalisation: [String]?
    let chunking: Chunking?
    let dispatch: Dispatch?
    let adjudication: Adjudication?
    let gold: Gold?
}
