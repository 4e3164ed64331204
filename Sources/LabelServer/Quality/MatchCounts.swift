import Consensus
import Statistics

/// How many answers match their task's label.
struct MatchCounts: Sendable, Equatable {
    private(set) var compared = 0
    /// The matches, of which a form may give a part.
    private var credit = 0.0

    var matched: Int { Int(credit.rounded()) }

    mutating func add(_ isMatch: Bool) {
        compared += 1
        if isMatch { credit += 1 }
    }

    /// Counts a partial match, from 0 to 1.
    mutating func add(score: Double?) {
        guard let score else { return }
        compared += 1
        credit += score
    }

    /// The fraction that match, or nil if nothing was compared.
    var share: Double? { compared == 0 ? nil : credit / Double(compared) }
    var interval: ProportionInterval? { ProportionInterval(successes: credit, trials: compared) }
}

extension MatchCounts {
    init(compared: Int, matched: Int) {
        self.init(compared: compared, credit: Double(matched))
    }

    init(_ matches: [Bool]) {
        self.init(compared: matches.count, matched: matches.count { $0 })
    }
}
