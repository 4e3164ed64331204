internal import QuorumCore

/// The votes on the elements of all of a task's answers, including answers that came after the task was contested.
package struct PartCount {
    /// Large groups of transitive relations have more undecided pairs than anybody could read.
    private static let maxListedParts = 1000

    let votes: ElementVotes
    /// Returns the disputes that remain if these elements are accepted.
    let findDisputes: ([Int]) -> [MarkDispute]
    /// Returns the answer that consists of these elements.
    let answer: ([Int]) -> String

    /// The answer that consists of the elements with a quorum, or nil if there are none.
    var agreed: String? { votes.accepted.isEmpty ? nil : answer(votes.accepted) }

    /// The elements with a quorum as `draft`, and the `undecided` ones with their votes.
    var details: JSONTree {
        var disputed = votes.undecided
        // A result that too few answers resemble is disputed wherever it has outvoted them.
        if disputed.isEmpty { disputed = votes.elements.indices.filter { votes.elements[$0].verdict == false } }
        let undecided = disputed.prefix(Self.maxListedParts).map { element -> JSONTree in
            let part = JSONTree(answer([element]))?.elements?.first ?? .null
            return .object(["part": part, "votes": JSONTree(integer: votes.elements[element].support)])
        }
        return .object(["draft": JSONTree(answer(votes.accepted)) ?? .array([]), "undecided": .array(undecided)])
    }

    /// The elements with a quorum, and the leading element of each place that a quorum has marked.
    var plurality: Plurality {
        func support(_ element: Int) -> Int { votes.elements[element].support }
        var chosen = Set(votes.accepted)
        var isTied = false
        while true {
            var leaders: [Int] = []
            for dispute in findDisputes(chosen.sorted()) where dispute.votesToDrop == nil {
                let rivals = dispute.rivals.filter { !chosen.contains($0) }
                let most = rivals.map(support).max()
                let leading = rivals.filter { support($0) == most }
                leaders += leading.prefix(1)
                if leading.count > 1 { isTied = true }
            }
            if leaders.isEmpty { break }
            chosen.formUnion(leaders)
        }
        let isSplit = votes.elements.indices.contains { votes.elements[$0].verdict == nil && !chosen.contains($0) }
        return Plurality(
            label: answer(chosen.sorted()), support: chosen.map(support).min() ?? 0, isTied: isTied || isSplit)
    }
}

extension QuorumPolicy {
    /// Returns the policy for a `PartCount` of this many answers. If they are too few for the quorum, all must agree.
    func counting(_ answers: Int) -> QuorumPolicy {
        QuorumPolicy(clampingAgree: Swift.min(agree, answers), max: answers, matching: Matching(self))
    }
}
