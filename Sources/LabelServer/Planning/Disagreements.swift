import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// Counts the pairs of words or labels between which people's answers to the same task differ.
struct Disagreements {
    struct Pair: Codable, Sendable {
        /// A word or label. In a form it follows its question, as in `safe/yes`.
        let first: String
        /// The word or label that others chose instead.
        let second: String
        /// The number of tasks on which some chose the one and some the other.
        let tasks: Int
    }

    private static let maxPairs = 9
    /// A pair from a single task is no pattern, and would give away that task's answers.
    private static let minTasks = 2
    /// Bounds the work per task, which is quadratic.
    private static let maxDistinctAnswers = 4

    let project: Project

    /// The most frequent pairs first.
    func pairs(in votes: [RecentWork.Vote]) -> [Pair] {
        // Texts that are verified are written freely, so their words are no alternatives to each other.
        var blind = project
        blind.form.questions.removeAll { $0.matching.match == .verify }
        let question = blind.question
        var answers: [TaskID: [String]] = [:]
        for vote in votes where answers[vote.task]?.contains(vote.key) != true {
            answers[vote.task, default: []].append(vote.key)
        }
        var counts: [[String]: Int] = [:]
        for keys in answers.values.map({ $0.prefix(Self.maxDistinctAnswers) }) {
            var pairs: Set<[String]> = []
            for (index, key) in keys.enumerated() {
                for other in keys[..<index] {
                    pairs.formUnion(question.confusions(key, other).map { [$0, $1].sorted() })
                }
            }
            for pair in pairs { counts[pair, default: 0] += 1 }
        }
        return counts.filter { $0.value >= Self.minTasks }
            .map { Pair(first: $0.key[0], second: $0.key[1], tasks: $0.value) }
            .sorted { ($1.tasks, $0.first, $0.second) < ($0.tasks, $1.first, $1.second) }
            .prefix(Self.maxPairs).map { $0 }
    }
}
