internal import DatasetReader
internal import MapReduce
internal import QuorumCore

extension Cleaning {
    /// - Throws: If a split would lose too many of its distinct rows.
    func limitLoss(_ outcomes: Partitioned<Outcomes>) throws {
        let dividesByTime = rules.divides && rules.periods != nil
        let counts = try outcomes.reduce("clean.rows_left") { outcomes in
            var counts = (0..<(dividesByTime ? rules.outputs.count : data.splits.count)).map { _ in SplitCount() }
            outcomes.forEachRow { row, outcome in
                let from = dividesByTime ? Int(row.period) : row.address.table
                let isRepeat = outcome.cause?.reason == .duplicate && outcome.kept?.table == row.address.table
                if !isRepeat { counts[from].distinct += 1 }
                if let to = outcome.to { counts[rules.divides ? from : to].left += 1 }
            }
            return counts
        }.get()
        for (split, count) in counts.enumerated() where count.loses(moreThan: rules.maxLoss) {
            throw dividesByTime ? refusal(ofPeriod: split, count) : refusal(of: split, count)
        }
        if dividesByTime, let empty = counts.firstIndex(where: { $0.distinct == 0 }) {
            throw DatasetError(
                "nothing_left", "\(option: .time)",
                "there are too few different times to give split '\(rules.outputs[empty])' a period. Nothing was "
                    + "written. Leave out \(option: .time), or clean without dividing (\(option: .noSplit))")
        }
    }

    private func refusal(ofPeriod period: Int, _ count: SplitCount) -> DatasetError {
        DatasetError(
            "nothing_left", data.splits[0].path ?? data.splits[0].name,
            "cleaning would leave \(count.description) in the period of split '\(rules.outputs[period])', because the "
                + "others belong together with rows of another period. Nothing was written. Divide either by time "
                + "(\(option: .time)) or by group (\(option: .group))\(count.acceptance)")
    }

    private func refusal(of index: Int, _ count: SplitCount) -> DatasetError {
        let split = data.splits[index]
        // Keeping a split drops no rows for a group that was only detected, so the groups would go on leaking.
        let canKeep =
            !rules.isPreserved.contains(true) && rules.relations.allSatisfy(\.dropsRows) && data.splits.count > 1
            && index != rules.training
        let flagged: Message = rules.flagged?.count(in: index) ?? 0 > 0 ? "flagged (\(option: .drop)), or " : ""
        let later: Message = rules.periods == nil ? "" : ", or are later than another split's start"
        let keeping: Message = canKeep ? ", take the rows from the other splits (\(option: .keep, split.name))" : ""
        return DatasetError(
            "nothing_left", split.path ?? split.name,
            """
            cleaning would leave \(count.description) in split '\(split.name)', because the others are \(flagged)copies \
            of, or belong together with, rows of another split or the reference\(later). Nothing was written. Split the \
            data anew (give every file with \(option: .train)), check what the input and the groups are \
            (\(option: .input), \(option: .group))\(keeping)\(count.acceptance)
            """)
    }
}

private struct SplitCount: Mergeable {
    /// The rows before cleaning, except those that are dropped for another row of the same split.
    var distinct = 0
    /// The rows after cleaning.
    var left = 0

    var description: Message {
        let all: Message = "\(Wording.count(distinct)) distinct row\(plural: distinct)"
        return left == 0 ? "none of the \(all)" : "only \(Wording.count(left)) of the \(all)"
    }

    var acceptance: Message { left == 0 ? "" : ", or accept the loss (\(option: .maxLoss, "1"))" }

    mutating func merge(_ other: SplitCount) {
        distinct += other.distinct
        left += other.left
    }

    /// Losing all rows is always too much.
    func loses(moreThan share: Double) -> Bool {
        distinct > 0 && (left == 0 || Double(distinct - left) > share * Double(distinct))
    }
}
