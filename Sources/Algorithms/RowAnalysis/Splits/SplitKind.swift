/// How a split was separated from training.
package enum SplitKind: Codable, Equatable, Sendable {
    /// Nothing shows another kind.
    case random
    case byGroup(column: String)
    /// - Parameter group: Set if each group's later rows were held out, rather than one period.
    case byTime(column: String, group: String?)

    package var isByTime: Bool { if case .byTime = self { true } else { false } }
}

/// The rows of training and of one other split in a sample.
package struct SplitPair: Sendable {
    private static let minRows = 10
    private static let minGroups = 5

    let training: Range<Int>
    let other: Range<Int>
    /// The rows of each split that the sample stands for, divided by those in the sample.
    private let weights: (training: Double, other: Double)

    /// - Parameter available: The number of rows that each split has in all.
    package init(training: Range<Int>, other: Range<Int>, available: (training: Int, other: Int)) {
        (self.training, self.other) = (training, other)
        weights = (
            Double(available.training) / Double(max(1, training.count)),
            Double(available.other) / Double(max(1, other.count))
        )
    }

    /// - Parameters:
    ///   - groups: Columns that are known to hold groups.
    ///   - columns: Further columns, which may turn out to.
    package func kind(times: [SampleColumn], groups: [SampleColumn], columns: [SampleColumn]) -> SplitKind {
        guard min(training.count, other.count) >= Self.minRows else { return .random }
        if let time = times.first(where: isOnePeriod) { return .byTime(column: time.name, group: nil) }
        if let group = groups.first(where: separates) { return .byGroup(column: group.name) }
        let candidates = columns.filter { $0.isDiscrete && $0.counts.count >= Self.minGroups }
        for time in times {
            if let group = (groups + candidates).first(where: { isLater(time, within: $0) }) {
                return .byTime(column: time.name, group: group.name)
            }
        }
        let found = candidates.filter { separates($0) && hasGroupsOfEqualSize($0) }
        return found.max { $0.counts.count < $1.counts.count }.map { .byGroup(column: $0.name) } ?? .random
    }

    /// Whether the other split covers a period in which training has few rows. After a random split it has 90 %.
    private func isOnePeriod(_ time: SampleColumn) -> Bool {
        let (own, trained) = (time.sortedNumbers(in: other), time.sortedNumbers(in: training))
        guard 2 * own.count > other.count, 2 * trained.count > training.count else { return false }
        let period = own[own.count / 20]...own[own.count - 1 - own.count / 20]
        return 4 * trained.count(where: period.contains) < trained.count
    }

    /// Whether nearly all rows of the other split come after the last training row of their group.
    private func isLater(_ time: SampleColumn, within group: SampleColumn) -> Bool {
        var last = [Int](repeating: -1, count: group.counts.count)
        for row in training where group.codes[row] >= 0 {
            last[group.codes[row]] = max(last[group.codes[row]], time.codes[row])
        }
        let known = other.filter { group.codes[$0] >= 0 && last[group.codes[$0]] >= 0 }
        return known.count >= max(30, other.count / 20)
            && 20 * known.count { time.codes[$0] > last[group.codes[$0]] } >= 19 * known.count
    }

    /// Whether the other split's values are in training far more rarely than those of training's own rows recur.
    private func separates(_ column: SampleColumn) -> Bool {
        let counts = column.counts(in: training)
        let filled = other.filter { column.codes[$0] >= 0 }
        let recurring = Double(counts.reduce(0) { $1 > 1 ? $0 + $1 : $0 }) / Double(training.count)
        let expected = recurring * Double(filled.count)
        let shared = Double(filled.count { counts[column.codes[$0]] > 0 })
        return 2 * filled.count > other.count && expected >= Double(Self.minRows) && shared <= 0.25 * expected
    }

    /// Real groups are about as large in both splits. A column that one split spells or scales differently is also
    /// separate, but its values have rows in proportion to the splits.
    private func hasGroupsOfEqualSize(_ column: SampleColumn) -> Bool {
        func size(in rows: Range<Int>, weight: Double) -> (groups: Int, rows: Double) {
            let counts = column.counts(in: rows).filter { $0 > 0 }
            let mates = Double(counts.reduce(0) { $0 + $1 * ($1 - 1) }) / Double(max(1, counts.reduce(0, +)))
            return (counts.count, 1 + mates * weight)
        }
        let (a, b) = (size(in: training, weight: weights.training), size(in: other, weight: weights.other))
        return a.groups >= Self.minGroups && b.groups > 1 && min(a.rows, b.rows) >= 2
            && max(a.rows, b.rows) < 2 * min(a.rows, b.rows)
    }
}
