internal import Foundation
internal import QuorumCore
internal import TableScans

/// One column of one split, now and in an earlier report.
struct ColumnVersions {
    enum PeriodChange: String {
        case startsEarlier = "starts_earlier"
        case endsEarlier = "ends_earlier"
        case endsMuchLater = "ends_much_later"
    }

    let split: (now: DataSnapshot.Split, before: RecordedSplit)
    let now: DataSnapshot.Column
    let before: RecordedColumn

    /// The longest pause between two deliveries that is no sign of a wrong year.
    private static let maxAdvanceInDays = 5 * 365

    /// How the column's period has changed other than by moving on.
    ///
    /// - Parameter novelty: The share of new rows. The last time of a new sample varies by chance.
    /// - Parameter place: Names the split in the statement.
    func periodChange(novelty: Double, place: Message) -> (kind: PeriodChange, statement: Message)? {
        guard let days = now.days, let old = before.days else { return nil }
        let rows = Double(min(split.now.rows, split.before.rows))
        let tolerance = Double(old.count) * (novelty < 0.5 ? max(0.005, 2 / rows) : max(0.1, 10 / rows))
        let periods: Message =
            "it ran from \(Self.date(old.lowerBound)) to \(Self.date(old.upperBound)), and now runs from "
            + "\(Self.date(days.lowerBound)) to \(Self.date(days.upperBound))"
        if old.lowerBound - days.lowerBound > max(old.count, 366) {
            return (.startsEarlier, Message("'\(now.name)' starts earlier\(place): \(periods)"))
        }
        if Double(old.upperBound - days.upperBound) > tolerance {
            return (.endsEarlier, Message("'\(now.name)' ends earlier\(place): \(periods)"))
        }
        if days.upperBound - old.upperBound > max(old.count, Self.maxAdvanceInDays) {
            return (.endsMuchLater, Message("'\(now.name)' ends much later\(place): \(periods)"))
        }
        return nil
    }

    /// The rows that repeat a value of a column that was unique, unless it may have been so by chance.
    ///
    /// No pair of the earlier rows was equal, so more than eight among as many new pairs are unlikely.
    func newRepeats(novelty: Double) -> Int? {
        guard before.isUnique, let repeats = now.repeats else { return nil }
        let growth = Double(split.now.rows) / Double(split.before.rows)
        return Double(repeats) > 8 * growth * growth * novelty * (2 - novelty) ? repeats : nil
    }

    /// Whether a sampled row, recognised by the other half of the inputs, has another value in this column.
    var hasChangedCells: Bool {
        let view = 2 - TableTally.half(of: now.name)
        guard view < min(split.now.samples.count, split.before.samples.count) else { return false }
        let old = Dictionary(uniqueKeysWithValues: zip(split.before.samples[view].probes, before.digests))
        return zip(split.now.samples[view].probes, now.digests).contains { $1 != 0 && ![nil, 0, $1].contains(old[$0]) }
    }

    private static func date(_ day: Int) -> Substring {
        Date(timeIntervalSince1970: Double(day) * 86_400).ISO8601Format().prefix { $0 != "T" }
    }
}
