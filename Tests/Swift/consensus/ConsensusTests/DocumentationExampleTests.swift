import Consensus
import QuorumCore
import Testing

/// The examples in the doc comments produce the results that they show.
@Suite struct DocumentationExampleTests {
    @Test func codedVotes() {
        let votes = CodedVotes(items: [1, 0, 1], workers: [0, 0, 1], labels: [2, 0, 1])
        #expect(votes.labels[votes.votes(of: 1)] == [2, 1])
    }

    @Test func agreement() {
        let votes = CodedVotes(items: [0, 0, 1, 1], workers: [0, 1, 0, 1], labels: [0, 0, 0, 1])
        #expect(Agreement(votes).observed == 0.5)
    }

    @Test func votingMethod() throws {
        let votes = CodedVotes(items: [0, 0, 0], workers: [0, 1, 2], labels: [1, 1, 0])
        #expect(try VotingMethod.majority.aggregate(votes).posteriors.decision(0)?.label == 1)
    }

    @Test func normalisation() {
        let key = AnswerKey.key(for: "Well-known, isn’t it?", kind: .transcription, normalisation: .default)
        #expect(key == "well known isn't it")
        let words = TranscriptWords("Hello, World!", normalisation: .default)
        #expect(words.keys == ["hello", "world"])
        #expect(words.written == ["Hello,", "World!"])
    }

    @Test func wholeAnswers() throws {
        let policy = try QuorumPolicy(agree: 2, max: 3)
        #expect(QuorumTally.decide(keys: ["cat", "dog"], policy: policy) == .open(wanted: 1))
        #expect(QuorumTally.decide(keys: ["cat", "dog", "cat"], policy: policy) == .settled(key: "cat", support: 2))
        #expect(QuorumTally.decide(keys: ["cat", "dog", "fox"], policy: policy) == .contested)
        let answers = [(answer: "Yes.", key: "yes"), (answer: "no", key: "no"), (answer: "yes", key: "yes")]
        let decision = QuorumDecision(answers, policy: policy)
        #expect(decision.outcome == .settled(key: "yes", support: 2))
        #expect(decision.label == "Yes.")
    }

    @Test func ratings() throws {
        let policy = try QuorumPolicy(agree: 3, max: 5, match: .median, tolerance: 1)
        #expect(MedianQuorum.decide([4, 1, 5, 4], policy: policy) == .settled(key: "4", support: 3))
    }

    @Test func labelSets() throws {
        let policy = try QuorumPolicy(agree: 2, max: 3, match: .label)
        let answers = [["a", "b"], ["a", "c"], ["b"]].map { CanonicalAnswer.text(labels: $0) }
        #expect(LabelQuorum.decide(answers, policy: policy).label == #"["a","b"]"#)
    }

    @Test func transcripts() throws {
        let texts = ["the cat sad", "the hat sat", "a cat sat"]
        let votes = CodedVotes(items: [0, 0, 0], workers: [0, 1, 2], labels: [0, 1, 2])
        #expect(TranscriptMethod.rover.aggregate(votes, texts: texts).consensus[0].text == "the cat sat")
        let policy = try QuorumPolicy(agree: 2, max: 3, match: .word)
        #expect(WordQuorum.decide(texts, policy: policy).text == "the cat sat")
    }

    @Test func wordErrors() {
        #expect(WordErrors(reference: ["the", "cat", "sat", "down"], hypothesis: ["a", "cat", "sat"]).rate == 0.5)
    }
}
