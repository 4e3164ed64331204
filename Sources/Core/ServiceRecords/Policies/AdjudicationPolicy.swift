package import QuorumCore

/// How experts settle contested tasks.
package struct AdjudicationPolicy: Sendable, Hashable {
    package static let expertRange = 1...2

    /// The number of experts who must reach the same decision, 1...2.
    package let experts: Int
    /// The error categories that an expert can attach to a decision.
    package let errorKinds: [String]

    package init(experts: Int = 1, errorKinds: [String]) {
        self.experts = experts
        self.errorKinds = errorKinds
    }

    package static func `default`(for kind: TaskKind) -> AdjudicationPolicy {
        AdjudicationPolicy(errorKinds: defaultErrorKinds(for: kind))
    }

    /// Returns the error categories a new project starts with. They cover the answer, the item and the guidelines.
    package static func defaultErrorKinds(for kind: TaskKind) -> [String] {
        switch kind.answerShape {
        case .text:
            [
                "word misheard", "word left out", "word added", "spelling", "number or name", "unintelligible",
                "cut inside a word", "guidelines unclear",
            ]
        case .label where kind.hasTextPair:
            ["wrong choice", "no difference", "cannot be compared", "item unreadable", "guidelines unclear"]
        case .label: ["wrong label", "several labels fit", "no label fits", "item unreadable", "guidelines unclear"]
        case .labels: ["wrong label", "label left out", "no label fits", "item unreadable", "guidelines unclear"]
        case .number: ["too high", "too low", "cannot be rated", "item unreadable", "guidelines unclear"]
        case .spans:
            ["wrong label", "wrong bounds", "span left out", "span added", "item unreadable", "guidelines unclear"]
        default: ["wrong choice", "item unreadable", "guidelines unclear"]
        }
    }
}
