import Consensus
import QuorumCore
import Testing

/// Imports only `Consensus`, as a client does.
struct VoteSetTests {
    private func votes(_ labels: [String], on task: String = "t") -> [Vote] {
        labels.enumerated().map { Vote(task: task, worker: "w\($0.offset)", label: $0.element) }
    }

    @Test(arguments: VotingMethod.allCases)
    func everyMethodNamesTasksAndLabels(method: VotingMethod) throws {
        let set = VoteSet(votes(["cat", "cat", "cat"], on: "b") + votes(["dog", "dog", "dog"], on: "a"))
        #expect(try set.consensus(by: method).mapValues(\.label) == ["a": "dog", "b": "cat"])
        #expect(try VoteSet([]).consensus(by: method).isEmpty)
    }

    @Test func aTieGoesToTheFirstLabelInByteOrder() throws {
        let decision = try #require(try VoteSet(votes(["dog", "cat"])).consensus()["t"])
        #expect(decision.label == "cat" && decision.isTie && decision.probability == 0.5)
    }

    @Test func unlistedWorkersHaveWeightOne() throws {
        let set = VoteSet(votes(["cat", "cat", "dog"]))
        let decision = try #require(try set.consensus(by: .weightedMajority, weights: ["w2": 6])["t"])
        #expect(decision.label == "dog" && decision.probability == 0.75)
    }

    @Test func transcriptsAreCombinedWordByWord() {
        let set = VoteSet(votes(["the cat sad", "the hat sat", "a cat sat"]))
        #expect(set.transcripts()["t"]?.text == "the cat sat")
    }

    @Test func aQuorumNormalisesOnlyTranscripts() throws {
        let policy = try QuorumPolicy(agree: 2, max: 3)
        #expect(QuorumDecision(answers: ["Yes.", "yes"], kind: .transcription, policy: policy).label == "Yes.")
        #expect(QuorumDecision(answers: ["Yes.", "yes"], policy: policy).label == nil)
    }
}
