internal import Consensus
package import QuorumCore

/// Which words of a true transcript a model has written, by their longest common subsequence.
package struct MatchedWords: Sendable {
    let truth: [String]
    private let predicted: [String]
    /// For each true word, its index in the prediction.
    private let positions: [Int?]

    package init(_ prediction: String, truth: String, normalisation: TextNormalisation) {
        self.truth = TranscriptWords(truth, normalisation: normalisation).keys
        predicted = TranscriptWords(prediction, normalisation: normalisation).keys
        var missed: Set<Int> = []
        var added: Set<Int> = []
        for change in predicted.difference(from: self.truth) {
            switch change {
            case .remove(let offset, _, _): missed.insert(offset)
            case .insert(let offset, _, _): added.insert(offset)
            }
        }
        var common = predicted.indices.filter { !added.contains($0) }.makeIterator()
        positions = self.truth.indices.map { missed.contains($0) ? nil : common.next() }
    }

    /// The number of true words.
    package var count: Int { truth.count }

    /// The number of words that are right here and wrong in another prediction of the same transcript.
    package func gain(over other: MatchedWords) -> Int {
        zip(positions, other.positions).count { $0 != nil && $1 == nil }
    }

    /// Whether the model wrote these words, with nothing between them.
    func isRight(_ words: Range<Int>) -> Bool {
        let found = positions[words].compactMap(\.self)
        return found.count == words.count && zip(found, found.dropFirst()).allSatisfy { $0 + 1 == $1 }
    }

    /// What the model wrote for these words, or nil if it missed a neighbour too, so that one cannot tell.
    func replacement(of words: Range<Int>) -> String? {
        let start = words.lowerBound == 0 ? 0 : positions[words.lowerBound - 1].map { $0 + 1 }
        let end = words.upperBound == count ? predicted.count : positions[words.upperBound]
        guard let start, let end, start < end else { return nil }
        return predicted[start..<end].joined(separator: " ")
    }
}
