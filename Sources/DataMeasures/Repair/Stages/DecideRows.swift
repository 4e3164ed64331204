internal import MapReduce

extension Cleaning {
    /// What the earlier stages have found out about a group.
    fileprivate struct Verdict: BitwiseCopyable {
        let kept: Copy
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
        /// The preferred row for each `copyKey` and `copyKeyInSplit`. Empty if each group's kept row stands for all.
        fileprivate let firstCopies: KeyTable<Copy>
        fileprivate let rules: CleanRules

        /// Visits the rows in order.
        func forEachRow(_ body: (Row, Outcome) -> Void) {
            for row in rows { body(row, outcome(of: row, verdicts[row.group]!)) }
        }

        private func outcome(of row: Row, _ group: Verdict) -> Outcome {
            let from = row.address.table
            if rules.isPreserved[from] { return Outcome(to: from) }
            if let flag = rules.flag(of: row.address) {
                return Outcome(cause: .flagged(flag), kept: rules.flagged?.keptRow(for: row.address))
            }
            let kept = row.detail == 0 ? group.kept : firstCopies[row.copyKey]!
            if rules.keepsCopies(between: from, and: kept.address.table) {
                return drop(row, for: firstCopies[row.copyKeyInSplit]!) ?? Outcome(to: from)
            }
            if rules.isPreserved[kept.address.table], let outcome = drop(row, for: kept) { return outcome }
            if let relative = group.relative { return Outcome(cause: .related, kept: relative) }
            // A preserved split gains no rows either.
            let to = !rules.divides && rules.isPreserved[Int(group.split)] ? from : Int(group.split)
            // A row is a duplicate only if its copy is not dropped for another cause.
            if removal(of: row, from: kept.address.table, to: to) == nil, let outcome = drop(row, for: kept) {
                return outcome
            }
            if let cause = removal(of: row, from: from, to: to) { return Outcome(cause: cause) }
            return Outcome(to: to, cause: rules.divides || from == to ? nil : .together)
        }

        /// Drops a row as a duplicate of `kept`. Returns nil if that is the row itself, or its split keeps duplicates.
        private func drop(_ row: Row, for kept: Copy) -> Outcome? {
            let split = row.address.table
            guard kept.address != row.address, kept.address.table != split || !rules.keepsDuplicates[split] else {
                return nil
            }
            return Outcome(cause: kept.spelling == row.spelling ? .duplicate : .foldedDuplicate, kept: kept.address)
        }

        /// Why a row with these cells cannot go from one split to another, or stay if the two are the same.
        private func removal(of row: Row, from: Int, to: Int) -> CleanCause? {
            if row.isContaminated, rules.divides || to == rules.training { return .contaminated }
            if row.isUnlabeled, to == rules.training, from != to { return .unlabeled }
            if !rules.divides, rules.isUnlabeled[to], !rules.isUnlabeled[from] { return .labeled }
            // With times, a row is dropped instead of moved, and so is a training row from after training's period.
            let isInPeriod = rules.divides ? to == row.period : to == from && (to != rules.training || row.period == 0)
            return rules.periods == nil || isInPeriod ? nil : .outOfPeriod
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

    private func firstCopies(among rows: Partitioned<[Row]>) -> Partitioned<KeyTable<Copy>> {
        let keepsCopies = rules.keepsAnyCopies
        guard keepsCopies || !rules.copyRule.partialColumns.isEmpty else { return rows.map { _ in KeyTable() } }
        func keys(of row: Row) -> [RowKey] { keepsCopies ? [row.copyKey, row.copyKeyInSplit] : [row.copyKey] }
        func keepPreferred(_ kept: inout Copy, _ other: Copy) {
            if rules.prefers(other.address, to: kept.address) { kept = other }
        }
        let firsts = rows.map { rows -> KeyTable<Copy> in
            var firsts = KeyTable<Copy>(capacity: rows.count)
            for row in rows {
                for key in keys(of: row) { firsts.add(row.copy, for: key, merge: keepPreferred) }
            }
            return firsts
        }
        return firsts.shuffledByKey("clean.copies", merge: keepPreferred)
            .lookUp("clean.first_copies", keys: rows.map { $0.flatMap(keys) })
    }
}
