import Consensus
import QuorumCore

extension QuestionSettings {
    /// How many bytes of answers are compared to estimate the disagreement by chance.
    private static let chanceBytes = 4_000_000

    /// Krippendorff's alpha with 1 minus the similarity as distance. nil unless whole answers are rarely equal.
    func similarityAlpha(of votes: CodedVotes, answerKeys: [String]) -> TranscriptAlpha? {
        guard matching.hasSimilarity || matching.match == .path else { return nil }
        let meanBytes = answerKeys.reduce(0) { $0 + $1.utf8.count } / max(answerKeys.count, 1)
        let pairLimit = min(max(Self.chanceBytes / max(meanBytes, 1), 100), 20_000)
        let question = question
        return TranscriptAlpha(votes, pairLimit: pairLimit) {
            $0 == $1 ? 0 : 1 - question.similarity(answerKeys[Int($0)], label: answerKeys[Int($1)])
        }
    }
}
