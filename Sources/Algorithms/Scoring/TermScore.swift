internal import Consensus
package import QuorumCore

/// How often a model got a name or another term right.
package struct TermScore: Sendable {
    package let term: String
    /// How often the true transcripts have it.
    package private(set) var count = 0
    package private(set) var right = 0
    private let words: [String]
    private var replacements: [String: Int] = [:]

    /// What the model most often wrote instead.
    package var heardAs: String? { replacements.min { ($1.value, $0.key) < ($0.value, $1.key) }?.key }

    /// Scores the terms that the true transcripts have, the most frequent first.
    package static func scores(
        of terms: [String], in transcripts: [MatchedWords], normalisation: TextNormalisation
    ) -> [TermScore] {
        var seen: Set<[String]> = []
        var scores = terms.map { TermScore($0, normalisation) }.filter { seen.insert($0.words).inserted }
        let byFirstWord = Dictionary(grouping: scores.indices) { scores[$0].words.first }
        for transcript in transcripts {
            for (start, word) in transcript.truth.enumerated() {
                for index in byFirstWord[word] ?? [] { scores[index].add(transcript, at: start) }
            }
        }
        return scores.filter { $0.count > 0 }.sorted { $0.count > $1.count }
    }

    private init(_ term: String, _ normalisation: TextNormalisation) {
        self.term = term
        words = TranscriptWords(term, normalisation: normalisation).keys
    }

    private mutating func add(_ transcript: MatchedWords, at start: Int) {
        guard transcript.truth[start...].starts(with: words) else { return }
        let range = start..<start + words.count
        count += 1
        if transcript.isRight(range) {
            right += 1
        } else if let replacement = transcript.replacement(of: range) {
            replacements[replacement, default: 0] += 1
        }
    }
}
