internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension [ImportedItem] {
    /// Orders each item's answers so that the most common one is the first to reach the quorum.
    ///
    /// A task settles as soon as enough answers match. Another tool may have collected more than that, and the order of
    /// its file must not overrule their majority. Only the answers that would do so are moved, to the end.
    func withMajorityFirst(in project: Project) -> [ImportedItem] {
        let policy = project.policy
        guard policy.match == .answer else { return self }
        var positions: [ItemReference: [(item: Int, answer: Int)]] = [:]
        for (index, item) in enumerated() where !item.annotations.isEmpty {
            positions[item.reference, default: []] += item.annotations.indices.map { (index, $0) }
        }
        var items = self
        for positions in positions.values where positions.count > 2 * policy.agree {
            let answers = positions.map { self[$0.item].annotations[$0.answer] }
            // Which of an annotator's answers counts depends on their order too.
            guard Set(answers.map { $0.annotator.lowercased() }).count == answers.count else { continue }
            let (question, content) = (project.question, self[positions[0].item].content)
            let context = AnswerContext(of: content, purpose: .label)
            let keys = answers.map { question.key(of: (try? question.canonical($0.answer, in: context)) ?? $0.answer) }
            for (position, index) in zip(positions, Self.order(of: keys, agree: policy.agree)) {
                items[position.item].annotations[position.answer] = answers[index]
            }
        }
        return items
    }

    private static func order(of keys: [String], agree: Int) -> [Int] {
        let totals = Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
        let most = totals.values.max()
        var counts: [String: Int] = [:]
        var (first, deferred): ([Int], [Int]) = ([], [])
        for (index, key) in keys.enumerated() {
            counts[key, default: 0] += 1
            if counts[key, default: 0] < agree {
                first.append(index)
            } else if totals[key] == most {
                return first + [index] + deferred + keys.indices.suffix(from: index + 1)
            } else {
                deferred.append(index)
            }
        }
        return first + deferred
    }
}
