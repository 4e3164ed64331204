internal import QuorumCore

/// A yes-or-no vote on each element that an answer may contain, such as a label or a span.
///
/// Omitting an element is a vote against it, even before anyone has proposed it. An element is decided as soon as
/// either side has `agree` votes, and the task settles when all elements are decided.
///
/// Elements with different labels or edges can outvote each other at a place that a quorum has marked (see `MarkVote`).
/// Such a place is disputed until one of its elements has `agree` votes.
///
/// Votes are final and a future answer can take either side, so a task can still settle only if each undecided
/// element's stronger side plus the remaining answers reaches `agree`, and likewise for each dispute.
struct ElementVotes {
    struct Element {
        /// The number of answers that contain the element.
        var support: Int
        /// Whether it is part of the label; nil while it is undecided.
        var verdict: Bool?
    }

    let policy: QuorumPolicy
    private(set) var elements: [Element] = []
    private(set) var answers = 0
    private(set) var disputes: [MarkDispute] = []

    init(_ policy: QuorumPolicy) {
        self.policy = policy
    }

    var accepted: [Int] { elements.indices.filter { elements[$0].verdict == true } }

    /// The elements that have no verdict, or that compete for a disputed place.
    var undecided: [Int] {
        let rivals = Set(disputes.flatMap(\.rivals))
        return elements.indices.filter { elements[$0].verdict == nil || rivals.contains($0) }
    }

    /// Counts one more answer.
    ///
    /// - Parameters:
    ///   - included: The indices of its elements. New ones are numbered consecutively from `elements.count`.
    ///   - findDisputes: Returns the disputes that remain if these elements are accepted.
    mutating func add(_ included: Set<Int>, findDisputes: ([Int]) -> [MarkDispute]) {
        for _ in 0..<included.count(where: { $0 >= elements.count }) {
            elements.append(Element(support: 0, verdict: answers >= policy.agree ? false : nil))
        }
        answers += 1
        for index in elements.indices {
            if included.contains(index) { elements[index].support += 1 }
            guard elements[index].verdict == nil else { continue }
            if elements[index].support >= policy.agree { elements[index].verdict = true }
            if answers - elements[index].support >= policy.agree { elements[index].verdict = false }
        }
        guard policy.votesOnMarks, answers >= max(policy.agree, 2) else { return }
        disputes = findDisputes(accepted)
        // Under a policy such as 2/5, a label can reach the quorum after the other labels have outvoted it.
        let winners = disputes.flatMap(\.rivals).filter {
            elements[$0].verdict == false && elements[$0].support >= policy.agree
        }
        guard !winners.isEmpty else { return }
        for winner in winners { elements[winner].verdict = true }
        disputes = findDisputes(accepted)
    }

    /// - Parameter key: Builds the label's key. It is called only if the task is settled.
    func outcome(key: () -> String) -> QuorumOutcome {
        // Elements that no one has proposed also need `agree` votes against them.
        var wanted = max(policy.agree - answers, 0)
        for element in elements where element.verdict == nil {
            wanted = max(wanted, policy.agree - strongerSide(of: element))
        }
        for dispute in disputes {
            let votesToAccept = policy.agree - (dispute.rivals.map { elements[$0].support }.max() ?? 0)
            wanted = max(wanted, min(votesToAccept, dispute.votesToDrop ?? .max), 1)
        }
        if wanted == 0 { return .settled(key: key(), support: elements.map(votes).min() ?? answers) }
        return wanted <= policy.max - answers ? .open(wanted: wanted) : .contested
    }

    /// The number of votes on the winning side.
    private func votes(of element: Element) -> Int {
        element.verdict == true ? element.support : answers - element.support
    }

    func strongerSide(of element: Element) -> Int { max(element.support, answers - element.support) }
}
