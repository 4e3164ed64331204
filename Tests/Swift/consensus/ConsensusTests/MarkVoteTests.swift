import Consensus
import QuorumCore
import Testing

/// A quorum never loses what everybody marked: the law, on seeded random answers, and its limits.
@Suite struct MarkVoteTests {
    /// A range of characters or of seconds. As a relation, it links its two ends.
    private struct Mark: Hashable {
        let start: Int
        let end: Int
        let label: String
    }

    enum Shape: CaseIterable {
        case spans, exactSpans, labeledSegments, speakerTurns, relations, labelSets, trees

        var settings: QuestionSettings {
            var matching = Matching()
            let kind: TaskKind
            switch self {
            case .spans, .exactSpans: kind = .span
            case .labeledSegments, .speakerTurns: kind = .segments
            case .relations: kind = .relations
            case .labelSets, .trees: kind = .multilabel
            }
            matching.match = self == .trees ? .path : kind.matches[0]
            if self == .exactSpans { matching.overlap = 1 }
            return QuestionSettings(kind: kind, labels: self == .speakerTurns ? [] : labels, matching: matching)
        }

        var labels: [String] { self == .trees ? ["a/x", "b/x", "c", "d/y"] : ["a", "b", "c", "d"] }
    }

    private static let policies = [(2, 2), (2, 3), (2, 4), (2, 5), (3, 3), (3, 4), (3, 5), (4, 5), (4, 7), (5, 9)]

    @Test(arguments: Shape.allCases) func aSettledLabelHasEverythingThatAllAnswersMarked(shape: Shape) {
        var dice = SplitMix64(seed: 96)
        var (settled, lostByEarlierRule) = (0, 0)
        for round in 0..<1500 {
            let (agree, most) = Self.policies[round % Self.policies.count]
            let marks = randomAnswers(shape, count: most, dice: &dice)
            let answers = marks.map { text(of: $0, shape) }
            /// Returns the label, and whether it lacks a place that all of its answers marked.
            func vote(votesOnMarks: Bool) -> (label: String, votes: Int, hasLoss: Bool)? {
                let (decision, votes) = decide(answers, shape, agree: agree, max: most, votesOnMarks: votesOnMarks)
                guard let label = decision.label else { return nil }
                let common = answers.prefix(votes).map { places(in: $0, shape) }.reduce(places(in: answers[0], shape)) {
                    $0.intersection($1)
                }
                return (label, votes, !common.isSubset(of: places(in: label, shape)))
            }
            func isListed(_ label: String, votes: Int) -> Bool {
                let question = shape.settings.question as? any MarkingQuestion
                return question?.omitsMarks(label, of: Array(answers.prefix(votes)), agree: agree) == true
            }
            if let (label, votes, hasLoss) = vote(votesOnMarks: true) {
                settled += 1
                #expect(!hasLoss && !isListed(label, votes: votes), "\(answers) under \(agree)/\(most) gave \(label)")
            }
            if let (label, votes, hasLoss) = vote(votesOnMarks: false), hasLoss {
                lostByEarlierRule += 1
                #expect(isListed(label, votes: votes), "\(answers) under \(agree)/\(most) had given \(label)")
            }
        }
        #expect(settled > 300 && lostByEarlierRule > 10, "\(settled) settled, \(lostByEarlierRule) had a loss")
    }

    /// With one place to mark, the two votes together are a plain choice among its labels and "nothing".
    @Test(arguments: [Shape.spans, .labeledSegments, .relations, .labelSets])
    func onePlaceSettlesLikeAChoice(shape: Shape) throws {
        var dice = SplitMix64(seed: 3)
        for round in 0..<1000 {
            let (agree, most) = Self.policies[round % Self.policies.count]
            let choices = (0..<most).map { _ in (shape.labels + [""]).randomElement(using: &dice)! }
            let answers = choices.map { text(of: $0.isEmpty ? [] : [Mark(start: 2, end: 6, label: $0)], shape) }
            var expected = QuorumTally.decide(keys: choices, policy: try QuorumPolicy(agree: agree, max: most)).key
            let isMarked = QuorumTally.decide(
                keys: choices.map { "\(!$0.isEmpty)" }, policy: try QuorumPolicy(agree: agree, max: most))
            if isMarked.key == "true" {
                // "Nothing" has lost the first vote, so only labels compete.
                let keys = choices.enumerated().map { $1.isEmpty ? "\($0)" : $1 }
                expected = QuorumTally.decide(keys: keys, policy: try QuorumPolicy(agree: agree, max: most)).key
            }
            let label = decide(answers, shape, agree: agree, max: most).decision.label
            let wanted = expected.flatMap(choices.firstIndex).map { answers[$0] }
            #expect(
                label.flatMap { JSONTree($0) } == wanted.flatMap { JSONTree($0) }, "\(choices) under \(agree)/\(most)")
        }
    }

    @Test(arguments: [Shape.spans, .labeledSegments]) func aMarkInsideAnAgreedOneIsNotLost(shape: Shape) {
        let answers = ["b", "c", "d"].map {
            text(of: [Mark(start: 0, end: 20, label: "a"), Mark(start: 8, end: 15, label: $0)], shape)
        }
        #expect(decide(answers, shape, agree: 2, max: 3).decision.outcome == .contested)
    }

    @Test func anOutvotedLabelWithOtherEdgesIsNoDispute() {
        let marks = [
            Mark(start: 4, end: 22, label: "a"), Mark(start: 4, end: 18, label: "b"),
            Mark(start: 4, end: 22, label: "b"),
        ]
        let answers = marks.map { text(of: [$0], .spans) }
        #expect(decide(answers, .spans, agree: 2, max: 3).decision.label == answers[1])
    }

    @Test func aShortSoundOfItsOwnIsNotTakenForACarelessEdge() {
        func answers(from start: Int) -> [String] {
            ["b", "c", "d"].map {
                #"[{"start":0,"end":5000,"label":"a"},{"start":\#(start),"end":5100,"label":"\#($0)"}]"#
            }
        }
        #expect(decide(answers(from: 5000), .labeledSegments, agree: 2, max: 3).decision.outcome == .contested)
        let strays = [(1000, 3100, "b"), (3000, 5000, "c")].map { #"[{"start":\#($0),"end":\#($1),"label":"\#($2)"}]"# }
        #expect(decide(strays + ["[]"], .labeledSegments, agree: 2, max: 3).decision.label == "[]")
    }

    private func decide(_ answers: [String], _ shape: Shape, agree: Int, max: Int, votesOnMarks: Bool = true)
        -> (decision: QuorumDecision, votes: Int)
    {
        let settings = shape.settings
        var policy = QuorumPolicy(clampingAgree: agree, max: max, matching: settings.matching)
        policy.votesOnMarks = votesOnMarks
        let question = settings.question
        return question.replay(answers.map { ($0, question.key(of: $0)) }, policy: policy, openPrefix: 0)
    }

    /// Disturbed copies of a few marks, which may be nested. Each mark has its own chance of other labels and edges.
    private func randomAnswers(_ shape: Shape, count: Int, dice: inout SplitMix64) -> [[Mark]] {
        func draw(_ limit: Int) -> Int { Int.random(in: 0..<limit, using: &dice) }
        let isSet = shape.settings.kind == .multilabel
        let truth = (0..<(isSet ? 1 : 1 + draw(3))).map { _ in
            (start: 3 + draw(25), length: 1 + draw(6), label: draw(4), variety: 1 + 3 * draw(2), blur: 1 + 2 * draw(2))
        }
        return (0..<count).map { _ in
            truth.filter { _ in draw(12) > 0 }.map { mark in
                let blur = shape == .relations ? 1 : mark.blur
                return Mark(
                    start: mark.start - draw(blur), end: mark.start + mark.length + draw(blur),
                    label: shape.labels[(mark.label + draw(mark.variety)) % 4])
            }
        }
    }

    private func text(of marks: [Mark], _ shape: Shape) -> String {
        let marks = Set(marks).sorted { ($0.start, $0.end, $0.label) < ($1.start, $1.end, $1.label) }
        func list(_ member: (Mark) -> String) -> String { "[" + marks.map(member).joined(separator: ",") + "]" }
        switch shape {
        case .spans, .exactSpans:
            return CanonicalAnswer.text(spans: marks.map { LabeledSpan(start: $0.start, end: $0.end, label: $0.label) })
        case .labeledSegments, .speakerTurns:
            let track = shape == .speakerTurns ? "speaker" : "label"
            return list { #"{"start":\#($0.start * 1000),"end":\#($0.end * 1000),"\#(track)":"\#($0.label)"}"# }
        case .relations: return list { #"{"from":\#($0.start),"label":"\#($0.label)","to":\#($0.end)}"# }
        case .labelSets, .trees: return CanonicalAnswer.text(labels: Array(Set(marks.map(\.label))))
        }
    }

    /// The characters, seconds or pairs that an answer marks, whatever their labels. A set of labels marks the whole task.
    private func places(in answer: String, _ shape: Shape) -> Set<[Int]> {
        let unit = shape.settings.kind == .segments ? 1000 : 1
        return Set(
            (JSONTree(answer)?.elements ?? []).flatMap { part -> [[Int]] in
                if let from = part["from"]?.integer, let to = part["to"]?.integer { return [[from, to]] }
                guard let start = part["start"]?.integer, let end = part["end"]?.integer else { return [[]] }
                return stride(from: start, to: end, by: unit).map { [$0] }
            })
    }
}
