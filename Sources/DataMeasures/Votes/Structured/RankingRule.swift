internal import Consensus
internal import DatasetReader
internal import QuorumCore

/// Rankings of named options, combined by Copeland's method: each pair is a vote among better, worse and tied, and the
/// options are ordered by their wins minus their losses.
struct RankingRule: StructureRule {
    private static let optionCounts = 2...100

    let advice =
        "a ranking of 2 to \(RankingRule.optionCounts.upperBound) options, each once and the best first, such as a > b = c"

    func answer(in cell: String, spelling: (String) -> String) -> String? {
        names(in: cell).flatMap { answer(of: $0.map { $0.map(spelling) }) }
    }

    private func names(in cell: String) -> [[String]]? {
        if let tiers = Self.list(in: cell) {
            return tiers.map { ($0.elements ?? [$0]).map { Self.trimmed($0.name ?? "") } }
        }
        guard !cell.hasPrefix("["), !cell.hasPrefix("{"), !cell.contains("<") else { return nil }
        let separator = ">;|,".first { cell.contains($0) } ?? ">"
        return cell.split(separator: separator, omittingEmptySubsequences: false).map { tier in
            tier.split(separator: "=", omittingEmptySubsequences: false).map { Self.trimmed($0) }
        }
    }

    private func answer(of names: [[String]]) -> String? {
        let options = Set(names.joined())
        let isValid = options.count == names.joined().count && Self.optionCounts.contains(options.count)
        return isValid && !options.contains("") ? Self.json(names.filter { !$0.isEmpty }) : nil
    }

    func mismatch(_ answer: String, _ other: String) -> String? {
        Set(Self.tiers(answer).joined()).symmetricDifference(Self.tiers(other).joined()).min()
    }

    func label(of answers: [String]) -> (text: String, support: Int, isTied: Bool) {
        let (options, rankings) = Self.numbered(answers)
        func votes(_ choice: PairwiseChoice, _ a: Int, _ b: Int) -> Int {
            rankings.count { $0.choice(between: a, and: b) == choice }
        }
        func beats(_ a: Int, _ b: Int) -> Bool { votes(.a, a, b) > max(votes(.b, a, b), votes(.tie, a, b)) }
        let scores = options.indices.map { own in
            options.indices.count { beats(own, $0) } - options.indices.count { beats($0, own) }
        }
        var (support, isTied) = (answers.count, false)
        for (a, b) in rankings[0].pairs {
            let choice: PairwiseChoice = scores[a] == scores[b] ? .tie : scores[a] > scores[b] ? .a : .b
            support = min(support, votes(choice, a, b))
            if choice == .tie, votes(.tie, a, b) <= max(votes(.a, a, b), votes(.b, a, b)) { isTied = true }
        }
        let tiers = Set(scores).sorted(by: >).map { score in zip(options, scores).filter { $1 == score }.map(\.0) }
        return (Self.json(tiers), support, isTied)
    }

    func outcome(of answers: [String], policy: QuorumPolicy) -> QuorumOutcome {
        let (options, rankings) = Self.numbered(answers)
        let quorum = RankingQuorum(rankings, allowsTies: true, policy: policy)
        guard case .settled(_, let support) = quorum.outcome, let order = quorum.order else { return quorum.outcome }
        return .settled(key: Self.json(order.tiers.map { $0.map { options[$0] } }), support: support)
    }

    /// Gold may spell the options differently. If it has others, nothing is alike.
    func similarity(_ answer: String, label: String) -> Double {
        let both = mismatch(answer, label) == nil ? [answer, label] : [answer.lowercased(), label.lowercased()]
        let rankings = Self.numbered(both).rankings
        return rankings.count == 2 && rankings[0].count == rankings[1].count
            ? rankings[0].similarity(to: rankings[1]) : 0
    }

    private static func tiers(_ answer: String) -> [[String]] {
        JSONTree(answer)?.elements?.map { $0.elements?.compactMap(\.name) ?? [] } ?? []
    }

    static func numbered(_ answers: [String]) -> (options: [String], rankings: [Ranking]) {
        let answers = answers.map(tiers)
        let options = Array(answers[0].joined())
        let numbers = Dictionary(zip(options, 0...), uniquingKeysWith: min)
        return (options, answers.compactMap { Ranking(tiers: $0.map { $0.map { numbers[$0] ?? -1 } }) })
    }

    /// Positions stay numbers, as in a project.
    private static func json(_ tiers: [[String]]) -> String {
        let areNumbers = tiers.joined().allSatisfy { Int32($0)?.description == $0 }
        func order(_ name: String) -> (Int, String, String) { (Int(name) ?? 0, name.lowercased(), name) }
        let sorted = tiers.map { $0.sorted { order($0) < order($1) } }
        return JSONTree.array(sorted.map { .array($0.map(areNumbers ? JSONTree.number : JSONTree.string)) }).json
    }
}
