internal import DatasetReader
internal import MapReduce

extension Cleaning {
    /// - Throws: If a split would lose too many of its distinct rows.
    func limitLoss(_ outcomes: Partitioned<Outcomes>) throws {
        let counts = try outcomes.reduce("clean.rows_left") { outcomes in
            var counts = data.splits.map { _ in SplitCount() }
            outcomes.forEachRow { row, outcome in
                let from = row.address.table
                if outcome.kept?.table != from { counts[from].distinct += 1 }
                if let to = outcome.to { counts[rules.divides ? from : to].left += 1 }
            }
            return counts
        }.get()
        for (split, count) in counts.enumerated() where count.loses(moreThan: rules.maxLoss) {
            throw refusal(of: split, count)
        }
    }

    private func refusal(of index: Int, _ count: SplitCount) -> DatasetError {
        let split = data.splits[index]
        // Keeping a split drops no rows for a group that was only detected, so the groups would go on leaking.
        let canKeep =
            !rules.isPreserved.contains(true) && rules.relations.allSatisfy(\.dropsRows) && data.splits.count > 1
            && index != rules.training
        return DatasetError(
            "nothing_left", split.path ?? split.name,
            "cleaning would leave \(count.left == 0 ? "none" : "only " + Wording.count(count.left)) of the "
                + "\(Wording.count(count.distinct, "distinct row")) in split '\(split.name)', because the others are "
                + "copies of, or belong together with, rows of another split or the reference. Nothing was written. "
                + "Split the data anew, check what the input and the groups are (--input, --group)"
                + (canKeep ? ", take the rows from the other splits (--keep \(split.name))" : "")
                + (count.left == 0 ? "" : ", or accept the loss (--max-loss 1)"))
    }
}

private struct SplitCount: Mergeable {
    /// The rows before cleaning, except those that are dropped for another row of the same split.
    var distinct = 0
    /// The rows after cleaning.
    var left = 0

    mutating func merge(_ other: SplitCount) {
        distinct += other.distinct
        left += other.left
    }

    /// Losing all rows is always too much.
    func loses(moreThan share: Double) -> Bool {
        distinct > 0 && (left == 0 || Double(distinct - left) > share * Double(distinct))
    }
}
