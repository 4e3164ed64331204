internal import Consensus
internal import QuorumCore

extension QuestionSettings {
    func ranking(in answer: String) -> Ranking? { (question as? RankingQuestion)?.ranking(in: answer) }

    /// Whether it compares or ranks each task's own options.
    var ordersOptions: Bool { !options.isEmpty && !kind.isChoice }

    var choosesOptions: Bool { !options.isEmpty && kind.isChoice }

    /// The options that an answer chooses.
    static func positions(in answer: String) -> [Int] {
        JSONTree(answer).map { ($0.elements ?? [$0]).compactMap(\.integer) } ?? []
    }
}
