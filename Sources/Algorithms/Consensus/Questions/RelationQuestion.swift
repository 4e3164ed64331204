internal import CoreAlgorithms
package import QuorumCore

/// Links between spans, segments, turns or items, which are named by their positions.
///
/// Transitive links, as in coreference, form groups. A group is stored as a chain, and votes for all its pairs.
package struct RelationQuestion: ElementQuestion {
    private struct Link: Hashable, Comparable {
        let from: Int
        let to: Int
        /// Empty if the question has no labels.
        let label: String

        /// The position in a `MarkVote` of the two ends, in either direction. Different pairs never touch.
        var mark: Range<Int> {
            let position = (Int(Int32(clamping: min(from, to))) << 31 + Int(Int32(clamping: max(from, to)))) * 2
            return position..<position + 1
        }

        static func < (a: Link, b: Link) -> Bool { (a.from, a.to, a.label) < (b.from, b.to, b.label) }
    }

    private typealias Group = (label: String, members: [Int])

    private static let maxLinks = 5000
    /// The pairs in a group of 500.
    private static let maxPairs = 125_000

    package let settings: QuestionSettings

    package var valueType: ValueType {
        let label: [ValueType.Member] = settings.hasLabels ? [.init("label", .choice(settings.labels))] : []
        return .list(.record([.init("from", .integer(nil)), .init("to", .integer(nil))] + label))
    }

    package var needsContent: Bool { true }

    package func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        guard let given = links(in: answer) else {
            let example = stored([Link(from: 0, to: 1, label: settings.labels.first ?? "")])
            throw AnswerError("answer", "The answer is not a list of relations; send a JSON list such as \(example).")
        }
        guard given.count <= Self.maxLinks else {
            throw AnswerError("answer", "The answer has \(given.count) relations; send at most \(Self.maxLinks).")
        }
        var links: [Link] = []
        for (index, link) in given.enumerated() {
            guard link.from != link.to, [link.from, link.to].allSatisfy((0..<context.elementCount).contains) else {
                throw AnswerError(
                    "answer.\(index)",
                    "A relation links \(link.from) to \(link.to); link two of the \(context.elementCount) parts of "
                        + "\"\(settings.on ?? "")\", counted from 0.")
            }
            let label = settings.hasLabels ? try settings.schema.label(link.label, at: "answer.\(index).label") : ""
            links.append(Link(from: link.from, to: link.to, label: label))
        }
        let pairs = groups(links).reduce(0) { $0 + $1.members.count * ($1.members.count - 1) / 2 }
        guard pairs <= Self.maxPairs else {
            throw AnswerError(
                "answer", "The groups have \(pairs) pairs, and the limit is \(Self.maxPairs); cut shorter chunks.")
        }
        return stored(links)
    }

    package func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        QuorumDecision(vote(answers, policy).test.outcome, by: .relationQuorum)
    }

    package func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String {
        let (quorum, test) = vote(answers, policy)
        return test.objection
            ?? quorum.reason(noun: "relation") {
                ($0.label.isEmpty ? "" : "\($0.label) ") + "#\($0.from + 1) → #\($0.to + 1)"
            }
    }

    package func count(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> PartCount? {
        SetQuorum.count(answers.map { pairs(in: $0.key) }, policy: policy, marks: marks) { stored(Array($0)) }
    }

    package func omitsMarks(_ label: String, of answers: [String], agree: Int) -> Bool {
        let marked = answers.map { pairs(in: $0).map(\.mark) }
        return MarkVote.gaps(in: pairs(in: label).map(\.mark), answers: marked, agree: agree).contains(
            where: \.isMarked)
    }

    package func supports(_ key: String, label: String) -> Bool {
        score(key, truth: label) >= settings.matching.minSimilarity
    }

    package func score(_ key: String, truth: String) -> Double {
        key == truth ? 1 : Self.f1(pairs(in: key), pairs(in: truth))
    }

    package func confusions(_ key: String, _ other: String) -> [(String, String)] {
        let (first, second) = (Set(links(in: key) ?? []), Set(links(in: other) ?? []))
        let others = Dictionary(second.subtracting(first).map { ([$0.from, $0.to], $0.label) }, uniquingKeysWith: min)
        return first.subtracting(second).compactMap { link in others[[link.from, link.to]].map { (link.label, $0) } }
    }

    package func labels(in answer: String) -> Set<String> {
        settings.hasLabels ? Set(links(in: answer)?.map(\.label) ?? []) : []
    }

    package func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        guard let links = links(in: answer), links.contains(where: { successors[$0.label] != nil }) else {
            return answer
        }
        return stored(links.map { Link(from: $0.from, to: $0.to, label: successors[$0.label] ?? $0.label) })
    }

    /// The pairs that an answer relates, for scoring.
    package func relatedPairs(in answer: String) -> [(from: Int, to: Int, label: String)] {
        pairs(in: answer).sorted().map { ($0.from, $0.to, $0.label) }
    }

    /// Moves the ends of all links. One that loses an end goes, but the rest of a group stays together.
    ///
    /// - Parameter position: The new position for an old one.
    func renumbering(_ answer: String, by position: (Int) -> Int?) -> String {
        guard let links = links(in: answer) else { return answer }
        return stored(groups(links).flatMap { Self.chain(($0.label, $0.members.compactMap(position))) })
    }

    private func vote(_ answers: [KeyedAnswer], _ policy: QuorumPolicy) -> (quorum: SetQuorum<Link>, test: Resemblance)
    {
        let quorum = SetQuorum(answers.map { pairs(in: $0.key) }, policy: policy, marks: marks)
        return (quorum, Resemblance(of: answers, to: quorum.outcome { stored(Array($0)) }, by: self, policy: policy))
    }

    /// Links between the same ends compete if they can differ in their label or direction.
    private var marks: SetQuorum<Link>.Marks? {
        let hasDirection = !settings.matching.isSymmetric && !settings.matching.isTransitive
        guard hasDirection || settings.labels.count > 1 else { return nil }
        return { $0.map(\.mark) }
    }

    private func links(in answer: String) -> [Link]? {
        guard let elements = JSONTree(answer)?.elements else { return nil }
        let links = elements.compactMap { element -> Link? in
            let label = element["label"]?.text
            guard let from = element["from"]?.integer, let to = element["to"]?.integer,
                settings.hasLabels == (label != nil)
            else { return nil }
            return Link(from: from, to: to, label: label ?? "")
        }
        return links.count == elements.count ? links : nil
    }

    /// What an answer votes for.
    private func pairs(in answer: String) -> Set<Link> {
        var pairs: Set<Link> = []
        for (label, members) in groups(links(in: answer) ?? []) {
            for (index, from) in members.enumerated() {
                for to in members[(index + 1)...] { pairs.insert(Link(from: from, to: to, label: label)) }
            }
        }
        return pairs
    }

    /// Unless links are transitive, each is a group of two.
    private func groups(_ links: [Link]) -> [Group] {
        guard settings.matching.isTransitive else {
            return links.map {
                ($0.label, settings.matching.isSymmetric ? [$0.from, $0.to].sorted() : [$0.from, $0.to])
            }
        }
        return Dictionary(grouping: links, by: \.label).flatMap { label, links -> [Group] in
            let ends = Set(links.flatMap { [$0.from, $0.to] }).sorted()
            let numbers = Dictionary(uniqueKeysWithValues: zip(ends, Int32(0)...))
            var sets = UnionFind(count: ends.count)
            for link in links { sets.union(numbers[link.from] ?? 0, numbers[link.to] ?? 0) }
            return Dictionary(grouping: ends) { sets.find(numbers[$0] ?? 0) }.values.map { (label, $0) }
        }
    }

    private static func chain(_ group: Group) -> [Link] {
        zip(group.members, group.members.dropFirst()).filter { $0 != $1 }.map {
            Link(from: $0, to: $1, label: group.label)
        }
    }

    private func stored(_ links: [Link]) -> String {
        let elements = Set(groups(links).flatMap(Self.chain)).sorted().map { link -> JSONTree in
            var members = ["from": JSONTree(integer: link.from), "to": JSONTree(integer: link.to)]
            if settings.hasLabels { members["label"] = .string(link.label) }
            return .object(members)
        }
        return JSONTree.array(elements).json
    }
}
