internal import Consensus
internal import QuorumCore
internal import Statistics

/// A difference in one language's share between the training split and another split.
struct LanguageShift {
    let language: String
    let split: String
    /// The language's share in training. `after` is its share in the other split.
    let before: Double
    let after: Double
    /// The lower bound of the 95 % interval of the absolute difference (Newcombe 1998, from two Wilson intervals).
    let minDifference: Double

    /// Finds the shift with the highest lower bound, preferring an increase on a tie. Fails if none is significant.
    init?(from train: LanguageMix, to other: LanguageMix, split: String) {
        let tags = Set((train.languages + other.languages).map(\.tag)).sorted()
        let shifts = tags.compactMap { LanguageShift($0, train, other, split) }.filter { $0.minDifference > 0 }
        guard var largest = shifts.first(where: { $0.before < $0.after }) ?? shifts.first else { return nil }
        for shift in shifts where shift.minDifference > largest.minDifference + Self.epsilon { largest = shift }
        self = largest
    }

    /// Smaller differences are floating-point noise.
    private static let epsilon = 1e-9

    private init?(_ tag: String, _ train: LanguageMix, _ other: LanguageMix, _ split: String) {
        let counts = (train.count(.language(tag)), other.count(.language(tag)))
        guard let a = ProportionInterval(successes: Double(counts.0), trials: train.texts),
            let b = ProportionInterval(successes: Double(counts.1), trials: other.texts)
        else { return nil }
        language = tag
        self.split = split
        before = Double(counts.0) / Double(train.texts)
        after = Double(counts.1) / Double(other.texts)
        // Each side is a share and its interval.
        let (lower, higher) = before < after ? ((before, a), (after, b)) : ((after, b), (before, a))
        let (below, above) = (higher.0 - higher.1.low, lower.1.high - lower.0)
        minDifference = higher.0 - lower.0 - (below * below + above * above).squareRoot()
    }

    var reported: ReportValue {
        [
            "language": .text(language), "split": .text(split), "share": .number(before), "share_there": .number(after),
            "least_difference": .number(minDifference),
        ]
    }

    var statement: Message {
        "\(percent: after) of the texts of \(split) are in '\(subject: language)', compared with "
            + "\(percent: before) in training"
    }
}
