import Consensus
import Statistics

/// How well predictions match the labels that people gave.
struct DraftAccuracy: Sendable {
    private(set) var matches = MatchCounts()
    private var words = ErrorRate()

    mutating func add(_ comparison: LabelComparison) {
        matches.add(comparison.isCorrect)
        if let counts = comparison.words { words.add(errors: counts.errors, words: counts.total) }
    }

    /// nil unless transcripts were compared.
    var wordErrorRate: QualityJSON.Estimate? {
        guard let rate = words.rate else { return nil }
        guard let interval = words.interval else { return .init(rate, nil) }
        guard interval.upperBound == interval.lowerBound else {
            return .init(rate, (interval.lowerBound, interval.upperBound))
        }
        // Transcripts that are all right show no variance, but the rate is no more certain than for independent words.
        let wilson = rate <= 1 ? ProportionInterval(successes: Double(words.errors), trials: words.words) : nil
        return .init(rate, wilson.map { ($0.low, $0.high) })
    }
}

/// Accuracy by language or by speaker.
struct GroupedAccuracy: Sendable {
    /// Bounds the memory. Groups that first appear after this many are left out.
    private static let maxTracked = 10_000
    private static let maxListed = 50

    private var groups: [String: DraftAccuracy] = [:]

    var count: Int { groups.count }

    /// The groups with the most labels, largest first.
    var largest: [(name: String, accuracy: DraftAccuracy)] {
        groups.sorted { ($1.value.matches.compared, $0.key) < ($0.value.matches.compared, $1.key) }
            .prefix(Self.maxListed).map { ($0.key, $0.value) }
    }

    mutating func add(_ comparison: LabelComparison, to group: String?) {
        guard let group, groups.count < Self.maxTracked || groups[group] != nil else { return }
        groups[group, default: DraftAccuracy()].add(comparison)
    }
}

/// What people did with the drafts that they were shown.
struct DraftEdits: Sendable {
    private(set) var kept = MatchCounts()
    /// The draft is the reference, so an insertion is a word that people added.
    private(set) var words = WordErrors.none
    private(set) var audioSeconds = 0.0

    /// Both texts are normalised.
    mutating func add(draft: String, answer: String, audioSeconds: Double?, hasWords: Bool) {
        kept.add(draft == answer)
        self.audioSeconds += audioSeconds ?? 0
        guard hasWords else { return }
        words = words + WordErrors(wordsOf: draft, hypothesis: answer)
    }
}
