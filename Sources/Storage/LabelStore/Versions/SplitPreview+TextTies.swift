internal import QuorumCore

extension SplitPreview {
    /// The share of its texts that train and test must each keep when tied texts are brought together.
    private static let minKeptShare = 0.25
    /// How often the splits are drawn again because of the leaks between them.
    private static let maxTrials = 5

    /// Returns splits that keep tied texts together, as far as that does not all but empty train or test.
    ///
    /// - Parameter plain: The splits without these ties.
    func plan(keeping found: TextTies, insteadOf plain: SplitPlan) -> (splits: SplitPlan, divided: DividedTexts) {
        var divided = DividedTexts()
        var base = plain
        if found.nearDuplicates.contains(where: { divides(plain, $0) }) {
            let joined = plan(duplicates: found.nearDuplicates)
            if isUsable(joined, insteadOf: plain) { base = joined } else { divided.hasNearDuplicates = true }
        }
        let placement = Placement(
            in: self, base: base, plain: plain, duplicates: divided.hasNearDuplicates ? [] : found.nearDuplicates)

        let splits: SplitPlan
        let kept: [[Int]]
        var abandoned: [[Int]] = []
        if let all = placement.plan(tying: found.required + found.preferred), gaps(in: all) <= gaps(in: base) {
            (splits, kept, abandoned) = closeLeaks(in: all, tying: found.required + found.preferred, found, placement)
        } else if let required = placement.plan(tying: found.required) {
            (splits, kept, abandoned) = closeLeaks(in: required, tying: found.required, found, placement)
            abandoned += found.preferred
        } else {
            splits = base
            kept = []
            abandoned = found.required + found.preferred
        }
        divided.hasAbandonedTies = abandoned.contains { dividesByRatios(splits, $0) }
        divided.placedApart = Set(kept.filter { dividesByRatios(splits, $0) }.joined()).count
        return (splits, divided)
    }

    /// Ties the leaks between a plan's splits too, until no new group has any. If that fails, the plan stays as it is.
    private func closeLeaks(in plan: SplitPlan, tying sets: [[Int]], _ found: TextTies, _ placement: Placement)
        -> (splits: SplitPlan, kept: [[Int]], abandoned: [[Int]])
    {
        let firstLeaks = found.leaks(members(in: plan))
        var trial = plan
        var leaks = firstLeaks
        var added: Set<[Int]> = []
        for round in 0...Self.maxTrials {
            let open = leaks.filter { !added.contains($0) && $0.contains(where: placement.isNew) }
            guard !open.isEmpty else { return (trial, sets + added + leaks, []) }
            added.formUnion(open)
            guard round < Self.maxTrials, let next = placement.plan(tying: sets + added) else { break }
            trial = next
            leaks = found.leaks(members(in: trial))
        }
        return (plan, sets, firstLeaks)
    }

    private func divides(_ plan: SplitPlan, _ set: [Int]) -> Bool {
        let first = plan.split(of: examples[set[0]])
        return set.contains { plan.split(of: examples[$0]) != first }
    }

    /// Returns whether a plan divides a set, unless the user's imported splits alone do that.
    private func dividesByRatios(_ plan: SplitPlan, _ set: [Int]) -> Bool {
        divides(plan, set) && set.contains { importedSplits[examples[$0].group] == nil }
    }

    private func isUsable(_ plan: SplitPlan, insteadOf plain: SplitPlan) -> Bool {
        let remaining = members(in: plan)
        var needed = members(in: plain)
        if needed[.test] != nil { needed[.validation] = nil }
        return needed.allSatisfy { split, texts in
            Double(remaining[split]?.count ?? 0) >= Self.minKeptShare * Double(texts.count)
        }
    }

    /// The number of tasks of the random sample that a plan does not have in validation or test.
    private func gaps(in plan: SplitPlan) -> Int { tasks.evaluation.sampleGaps(in: plan).reduce(0) { $0 + $1.count } }

    /// Applies ties to the groups that have no split yet, and moves no other group.
    private struct Placement {
        private let preview: SplitPreview
        private let base: SplitPlan
        private let plain: SplitPlan
        private let duplicates: [[Int]]
        /// For each text, whether neither an earlier version nor an import decides its split.
        private let areNew: [Bool]

        /// - Parameter base: The splits with `duplicates`, but without further ties.
        init(in preview: SplitPreview, base: SplitPlan, plain: SplitPlan, duplicates: [[Int]]) {
            self.preview = preview
            self.base = base
            self.plain = plain
            self.duplicates = duplicates
            let leaders = GroupSplit.leaders(of: preview.ties + duplicates.map(preview.groups))
            let names = Array(preview.previous.keys) + preview.importedSplits.keys
            let placed = Set(names.map { leaders[$0] ?? $0 })
            areNew = preview.examples.map { !placed.contains(leaders[$0.group] ?? $0.group) }
        }

        func isNew(_ text: Int) -> Bool { areNew[text] }

        /// Returns splits in which the new groups of each set are together, and follow its other groups to the earliest
        /// of their splits. Returns nil if those splits are not usable.
        func plan(tying sets: [[Int]]) -> SplitPlan? {
            let open = sets.filter { $0.contains(where: isNew) }
            guard open.contains(where: { preview.divides(base, $0) }) else { return base }
            var followed: [String: Split] = [:]
            for set in open {
                let splits = set.filter { !isNew($0) }.map { base.split(of: preview.examples[$0]) }
                guard let earliest = splits.min() else { continue }
                for group in preview.groups(of: set.filter(isNew)) {
                    followed[group] = min(earliest, followed[group] ?? earliest)
                }
            }
            let plan = preview.plan(duplicates: duplicates + open.map { $0.filter(isNew) }, placing: followed)
            return preview.isUsable(plan, insteadOf: plain) ? plan : nil
        }
    }
}
