internal import MapReduce

extension Cleaning {
    /// What the earlier stages have found out about a group.
    fileprivate struct Verdict: BitwiseCopyable {
        let kept: RowAddress
        /// A related row of a preserved split.
        let relative: RowAddress?
        /// The output split of the group's component.
        let split: Int32
    }

    /// What becomes of a row.
    struct Outcome {
        /// The output split, or nil if the row is dropped.
        var to: Int?
        /// Nil if the row is neither dropped nor moved.
        var cause: CleanCause?
        /// The row that is kept instead.
        var kept: RowAddress?
    }

    /// The outcomes of the rows of some parts.
    struct Outcomes {
        fileprivate let rows: [Row]
        fileprivate let verdicts: KeyTable<Verdict>
        /// The first row for each `copyKey`. Empty if no rows differ in their nuances.
        fileprivate let firstCopies: KeyTable<RowAddress>
        fileprivate let rules: CleanRules

        /// Visits the rows in order.
        func forEachRow(_ body: (Row, Outcome) -> Void) {
            for row in rows { body(row, outcome(of: row, verdicts[row.group]!)) }
        }

        private func outcome(of row: Row, _ group: Verdict) -> Outcome {
            let from = row.address.table
            let to = Int(group.split)
            let kept = rules.hasNuances && group.kept.table == from ? firstCopies[row.copyKey]! : group.kept
            if rules.isPreserved[from] { return Outcome(to: from) }
            if let flag = rules.flag(of: row.address) { return Outcome(cause: .flagged(flag)) }
            if rules.isPreserved[kept.table] { return Outcome(cause: .duplicate, kept: kept) }
            if let relative = group.relative { return Outcome(cause: .related, kept: relative) }
            if row.address != kept, rules.hasAllColumns(kept.table, of: from) {
                return Outcome(cause: .duplicate, kept: kept)
            }
            if row.isContaminated, rules.divides || to == rules.training { return Outcome(cause: .contaminated) }
            if row.isUnlabeled, to == rules.training, from != to { return Outcome(cause: .unlabeled) }
            if !rules.divides, rules.isUnlabeled[to], !rules.isUnlabeled[from] { return Outcome(cause: .labeled) }
            // With times, a row is dropped instead of moved, and so is a training row from after training's period.
            let isInPeriod = rules.divides ? to == row.period : to == from && (to != rules.training || row.period == 0)
            if rules.periods != nil, !isInPeriod { return Outcome(cause: .outOfPeriod) }
            return Outcome(to: to, cause: rules.divides || from == to ? nil : .together)
        }
    }

    /// Brings the verdict on each group to its rows, so that no task holds all copies of a row.
    func decideRows(
        _ rows: Partitioned<[Row]>, groups: Partitioned<KeyTable<Group>>,
        relatives: Partitioned<KeyTable<RowAddress>>?, splits: Partitioned<KeyTable<Int>>
    ) -> Partitioned<Outcomes> {
        let verdicts = groups.zip(relatives ?? groups.map { _ in KeyTable() }, splits).map {
            groups, relatives, splits in
            groups.mapValues { key, group in
                Verdict(kept: group.kept, relative: relatives[key], split: Int32(splits[key]!))
            }
        }
        return rows.zip(verdicts.lookUp("clean.verdicts", keys: rows.map { $0.map(\.group) }), firstCopies(among: rows))
            .map { Outcomes(rows: $0, verdicts: $1, firstCopies: $2, rules: rules) }
    }

    private func firstCopies(among rows: Partitioned<[Row]>) -> Partitioned<KeyTable<RowAddress>> {
        guard rules.hasNuances else { return rows.map { _ in KeyTable() } }
        func keepFirst(_ first: inout RowAddress, _ other: RowAddress) { first = min(first, other) }
        let firsts = rows.map { rows -> KeyTable<RowAddress> in
            var firsts = KeyTable<RowAddress>(capacity: rows.count)
            for row in rows { firsts.add(row.address, for: row.copyKey, merge: keepFirst) }
            return firsts
        }
        return firsts.shuffledByKey("clean.copies", merge: keepFirst)
            .lookUp("clean.first_copies", keys: rows.map { $0.map(\.copyKey) })
    }
}
