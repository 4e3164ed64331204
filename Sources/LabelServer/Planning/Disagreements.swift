import Consensus
import LabelStore
import QuorumCore

/// Counts the pairs of words or labels between which people's answers to the same task differ.
struct Disagreements {
    struct Pair: Codable, Sendable {
        /// A word or label.
        let first: String
        /// The word or label that others chose instead.
        let second: String
        /// The number of tasks on which some chose the one and some the other.
        let tasks: Int
    }

    private static let maxPairs = 9
    /// A pair from a single task is no pattern, and would give away that task's answers.
    private static let minTasks = 2
    /// These bound the work per task, which is quadratic in both.
    private static let maxDistinctAnswers = 4
    private static let maxWords = 200
    /// Longer stretches that differ are different sentences, not one thing heard in two ways.
    private static let maxWordsPerSide = 2

    let project: Project

    /// The most frequent pairs first.
    func pairs(in votes: [RecentWork.Vote]) -> [Pair] {
        // Every disagreement in a comparison is between the same two sides.
        guard !project.kind.hasTextPair else { return [] }
        var answers: [TaskID: [String]] = [:]
        for vote in votes where answers[vote.task]?.contains(vote.key) != true {
            answers[vote.task, default: []].append(vote.key)
        }
        var counts: [[String]: Int] = [:]
        for keys in answers.values.map({ $0.prefix(Self.maxDistinctAnswers) }) {
            var pairs: Set<[String]> = []
            for (index, key) in keys.enumerated() {
                for other in keys[..<index] { pairs.formUnion(differences(key, other).map { [$0, $1].sorted() }) }
            }
            for pair in pairs { counts[pair, default: 0] += 1 }
        }
        return counts.filter { $0.value >= Self.minTasks }
            .map { Pair(first: $0.key[0], second: $0.key[1], tasks: $0.value) }
            .sorted { ($1.tasks, $0.first, $0.second) < ($0.tasks, $1.first, $1.second) }
            .prefix(Self.maxPairs).map { $0 }
    }

    private func differences(_ a: String, _ b: String) -> [(String, String)] {
        switch project.kind.answerShape {
        case .label, .number:
            return AnswerMatch(project.policy).matches(a, label: b) ? [] : [(a, b)]
        case .text:
            return Self.substitutions(Self.words(of: a), Self.words(of: b))
        case .labels:
            let (a, b) = (Set(CanonicalAnswer.labels(a) ?? []), Set(CanonicalAnswer.labels(b) ?? []))
            let (onlyA, onlyB) = (a.subtracting(b), b.subtracting(a))
            return onlyA.count == 1 && onlyB.count == 1 ? Array(zip(onlyA, onlyB)) : []
        case .spans:
            let (a, b) = (Set(CanonicalAnswer.spans(a) ?? []), Set(CanonicalAnswer.spans(b) ?? []))
            let onlyB = b.subtracting(a)
            return a.subtracting(b).compactMap { span in
                onlyB.first { ($0.start, $0.end) == (span.start, span.end) }.map { (span.label, $0.label) }
            }
        }
    }

    private static func words(of key: String) -> [String] {
        key.utf8.split(separator: UInt8(ascii: " ")).prefix(maxWords).map { String(decoding: $0, as: UTF8.self) }
    }

    /// The short stretches where one text has other words than the other. Added and missing words do not count.
    private static func substitutions(_ a: [String], _ b: [String]) -> [(String, String)] {
        var (removed, inserted): (Set<Int>, Set<Int>) = ([], [])
        for change in b.difference(from: a) {
            switch change {
            case .remove(let offset, _, _): removed.insert(offset)
            case .insert(let offset, _, _): inserted.insert(offset)
            }
        }
        var substitutions: [(String, String)] = []
        var (i, j) = (0, 0)
        while i < a.count, j < b.count {
            let (startA, startB) = (i, j)
            while removed.contains(i) { i += 1 }
            while inserted.contains(j) { j += 1 }
            if [i - startA, j - startB].allSatisfy((1...maxWordsPerSide).contains) {
                substitutions.append((a[startA..<i].joined(separator: " "), b[startB..<j].joined(separator: " ")))
            }
            // Step over the word that both texts share.
            (i, j) = (i + 1, j + 1)
        }
        return substitutions
    }
}
