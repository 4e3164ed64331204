internal import DatasetReader
internal import MapReduce

extension PartitionedData {
    /// Writes the changes of `CleanPlan` to the channel `changes`, as CSV with part, row, split, to and reason.
    ///
    /// 1. Parts send their groups of equal rows to the buckets of their keys, and a list of their rows to one bucket.
    /// 2. `GroupRelations` finds the groups that are dropped, and the components of the others.
    /// 3. Each component gets a split.
    /// 4. The decision on each group goes to the lists of rows, so that no task holds all copies of a row.
    func writeChanges(_ options: CleanOptions, listingAllRows: Bool) throws {
        let (rules, (strata, _)) = try together(
            { try CleanRules(self, options: options) },
            {
                try together(
                    { splits.count == 1 && options.divides ? try Strata(self) : nil }, { try reasonForNoProse() })
            })
        let groups = parts.enumerated().map { PartGroups($1, number: $0, rules: rules, strata: strata) }
        let copies = groups.map(\.copies).shuffled("clean.copies") { (copies: PartGroups.Copies) in copies.key.low }
        let kept = copies.map { PartGroups.kept(of: $0, rules: rules) }
        let lists = groups.enumerated().map { [RowList(part: $0, rows: Packed($1.rows))] }.shuffled(
            "clean.rows", divide: { lists, buckets in [lists[0].part % buckets.count: lists[0]] }, merge: { $0 })
        // These counts start both shuffles now, so that they share a pass over the data with those of the relations.
        let sizes = kept.zip(lists).reduce("clean.stratum_sizes") { kept, _ in
            kept.reduce(into: [Int](repeating: 0, count: strata?.count ?? 1)) { $0[Int($1.stratum)] += 1 }
        }
        let relations = try GroupRelations(self, groups: groups, rules: rules)
        let destinations = try Self.destinations(kept, relations.components, rules, strata, sizes: try sizes.get())
        let decisions = copies.zip(kept).zip(destinations.zip(relations.relatives)).map { own, found in
            Decision.all(own.0, kept: own.1, destinations: found.0, relatives: found.1)
        }.sent("clean.decisions") { (decision: Decision, buckets) in Int(decision.part) % buckets.count }
        let changes = lists.zip(decisions).map { Changes($0, $1, rules: rules, listsAllRows: listingAllRows) }
        let outputSizes = changes.reduce("clean.output_sizes") { [$0.outputSizes, $0.copies] }
        try changes.write(channel: "changes") { $0.csv }
        try rules.requireRowsLeft(try outputSizes.get()[0], copies: try outputSizes.get()[1])
    }

    /// The output split of each kept row.
    private static func destinations(
        _ kept: Partitioned<[PartGroups.Copies]>, _ components: Partitioned<[RowKey: RowKey]>, _ rules: CleanRules,
        _ strata: Strata?, sizes: [Int]
    ) throws -> Partitioned<[Int]> {
        let (merged, sizes) = Stratification.merging(sizes: sizes, isContinuous: strata?.isContinuous ?? false)
        let tallies = kept.zip(components).map { kept, components in
            kept.compactMap { row -> ComponentTally? in
                // Among several splits, a row without relations stays where it is.
                guard let component = components[row.key] ?? (rules.divides ? row.key : nil) else { return nil }
                let slot = rules.divides ? merged[Int(row.stratum)] : Int(row.split)
                return ComponentTally(
                    component: component, slot: slot, tieBreaker: row.tieBreaker, ordinal: row.ordinal)
            }
        }
        let assigned = rules.divides ? try tallies.assignStratified(sizes: sizes) : tallies.assignByMajority(rules)
        let found = tallies.map { $0.map(\.component) }.lookUp("clean.destinations", in: assigned) { first, _ in first }
        return kept.zip(components.zip(found)).map { kept, other in
            let (components, found) = other
            return kept.map { found[components[$0.key] ?? $0.key] ?? Int($0.split) }
        }
    }
}
