internal import TableScans

/// Decides whether a finding is new or larger than in an earlier report, by more than other rows explain.
struct Growth {
    private static let deviations = 3.0
    /// Copies and leaks grow faster than the rows do, since each row has more to match.
    private static let maxExtraGrowth = 1.25
    /// A model that is fitted again varies about as much as if this share of the rows were new.
    private static let noveltyOfRefitting = 0.1

    /// The share of the rows that the earlier version did not have, or nil if that is not known.
    let novelty: Double?
    /// Whether a model estimates the finding. Any new row changes the model, and so its doubts about the old rows.
    var isEstimated = false

    private var isFreshSample: Bool { novelty ?? 0 > 0.5 }

    /// Whether it is luck that a check runs: that for label errors does so only if its model is good enough, and
    /// that for batches only if the rows seem to be in no order.
    func runsByChance(_ check: String) -> Bool { isFreshSample && check == LabelErrors().id || check == OddBlocks().id }

    /// In a fresh sample, a finding near a threshold may cross it by chance. Only a failure from nothing never does.
    func isWorse(_ finding: Finding, than earlier: Finding?) -> Bool {
        let before = earlier?.verdict ?? .pass
        guard finding.verdict <= before || isFreshSample && (finding.verdict == .warn || before == .warn) else {
            return true
        }
        guard let earlier, earlier.size.unit == finding.size.unit else {
            return exceeds(finding.size, Finding.Size(0, unit: finding.size.unit), isFailure: false)
        }
        return exceeds(finding.size, earlier.size, isFailure: finding.verdict == .fail)
    }

    /// A failure in mostly the same rows may grow only as its split does, and by no more than `maxExtraGrowth`.
    func exceeds(_ size: Finding.Size, _ earlier: Finding.Size, isFailure: Bool) -> Bool {
        let now = size.value
        let before = earlier.value
        let novelty = max(novelty ?? 1, isEstimated ? Self.noveltyOfRefitting : 0)
        guard now > before else { return false }
        guard let total = size.total.map({ Double(max(1, $0)) }) else {
            return now > 1.05 * before + novelty * (before / 4 + 0.05)
        }
        let earlierTotal = earlier.total.map { Double(max(1, $0)) } ?? total
        let ratio = total / earlierTotal
        if isFailure, !isFreshSample, !isEstimated { return now > before * min(ratio, Self.maxExtraGrowth) }
        // The variance of the difference, if the rows that came and went are a random sample.
        let variance = (now + before) / (total + earlierTotal) * total * (1 + ratio) * max(novelty, 1 - ratio)
        let expected = before * ratio * min(max(ratio, 1), Self.maxExtraGrowth)
        return now > expected + Self.deviations * variance.squareRoot() + min(1, variance.squareRoot())
    }
}

/// What the samples of two versions of a split have in common.
struct SampleOverlap {
    /// The share of the current inputs that are new, or have another number of rows.
    let novelty: Double
    /// The inputs that have labels in both versions, and those among them whose labels differ.
    let compared: Int
    let relabeled: Int
    private let conflicts: Int
    /// Whether the inputs are many, tell most rows apart, and are nearly all as before.
    let isIntact: Bool

    /// Nil if a sample is empty.
    init?(_ earlier: InputSample, _ current: InputSample) {
        let bound = min(earlier.bound, current.bound)
        let entries = current.entries.filter { $0.key <= bound }
        guard !entries.isEmpty, !earlier.entries.isEmpty else { return nil }
        let pairs = entries.compactMap { key, entry in
            earlier.entries[key].flatMap { $0.rows == entry.rows ? (before: $0, now: entry) : nil }
        }
        let labeled = pairs.filter { $0.hasSameRows(as: $1) && $0.targets != 0 && $1.targets != 0 }
        novelty = 1 - Double(pairs.count) / Double(entries.count)
        compared = labeled.count
        relabeled = labeled.count { $0.targets != $1.targets }
        let same = pairs.count { $0.hasSameRows(as: $1) }
        let single = pairs.count { $0.now.rows == 1 }
        isIntact = pairs.count >= 30 && 10 * same >= 9 * entries.count && 2 * single >= pairs.count
        conflicts = earlier.entries.count { $0.key <= bound && $0.value.hasConflict }
    }

    /// New rows can have the input of an old one by chance, about twice as often as old rows have each other's.
    var exceedsChance: Bool {
        let expected = 2 * Double(conflicts + 3) * novelty
        return Double(relabeled) > expected + 3 * expected.squareRoot()
    }
}
