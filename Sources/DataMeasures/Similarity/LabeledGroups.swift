internal import DatasetReader

/// Groups of rows with their labels: all groups on one machine, or those of one bucket.
///
/// Groups and labels are identified by codes, which mean nothing in another task.
struct LabeledGroups {
    let groupCount: Int
    /// By split, an element for each row or for several equal ones. Negative codes stand for none.
    private let groups: [[Int32]]
    private let labels: [[Int32]]?
    /// The number of rows that an element stands for.
    private let weight: (_ index: Int, _ split: Int) -> Int
    /// The key of each group, and the position of its first row. Set if the groups come from tallies.
    private let identities: [(key: RowKey, first: UInt64)]?

    /// - Parameter groups: The group of each row of the whole dataset, numbered in order of first appearance.
    init(_ groups: [[Int32]], groupCount: Int, labels: ValueCodes?) {
        self.groupCount = groupCount
        self.groups = groups
        self.labels = labels?.codes
        weight = { _, _ in 1 }
        identities = nil
    }

    init(_ equal: GroupedRows) {
        (groupCount, groups, labels) = (equal.count, equal.groups.groupOfRow, equal.labels()?.codes)
        weight = equal.weight
        identities = nil
    }

    /// - Parameter tallies: Those with the same key are consecutive. Groups are numbered in this order.
    init(_ tallies: [LabelTally], splits: Int) {
        var groups = [[Int32]](repeating: [], count: splits)
        var labels = groups
        var weights = [[Int]](repeating: [], count: splits)
        var identities: [(key: RowKey, first: UInt64)] = []
        var codes: [UInt64: Int32] = [0: -1]
        for tally in tallies {
            if identities.last?.key != tally.key { identities.append((tally.key, tally.first)) }
            let group = identities.count - 1
            identities[group].first = min(identities[group].first, tally.first)
            let code = codes[tally.label] ?? Int32(codes.count)
            if code == codes.count { codes[tally.label] = code }
            groups[tally.split].append(Int32(group))
            labels[tally.split].append(code)
            weights[tally.split].append(tally.rows)
        }
        groupCount = identities.count
        (self.groups, self.labels, self.identities) = (groups, labels, identities)
        weight = { [weights] in weights[$1][$0] }
    }

    /// The group of each row of a split on one machine, or nil if it has no label or its group has no conflict.
    func conflictingGroups(in splits: [Int]) -> (_ split: Int, _ row: Int) -> Int32? {
        let conflicting = Set(conflicts(in: splits).lazy.map { Int32($0.group) })
        return { split, row in
            labels![split][row] >= 0 && conflicting.contains(groups[split][row]) ? groups[split][row] : nil
        }
    }

    /// The key that `KeyedPart` gives the rows of a group.
    func key(of group: Int) -> RowKey { identities?[group].key ?? RowKey(group: Int32(group)) }

    /// Orders the groups of all tasks by their first row.
    func rank(of group: Int) -> UInt64 { identities?[group].first ?? UInt64(group) }

    /// The number of rows that each group has in a split.
    func sizes(in split: Int) -> [Int] {
        var sizes = [Int](repeating: 0, count: groupCount)
        for (index, group) in groups[split].enumerated() where group >= 0 { sizes[Int(group)] += weight(index, split) }
        return sizes
    }

    /// Calls `body` for the labeled rows of a split, one or several at a time.
    @inline(__always)
    func forEachLabel(in split: Int, _ body: (_ group: Int, _ label: Int32, _ rows: Int) -> Void) {
        guard let labels = labels?[split] else { return }
        for (index, group) in groups[split].enumerated() where group >= 0 && labels[index] >= 0 {
            body(Int(group), labels[index], weight(index, split))
        }
    }

    /// The groups that have more than one label in `splits`, each with its number of labeled rows there.
    func conflicts(in splits: [Int]) -> [(group: Int, rows: Int)] {
        guard labels != nil else { return [] }
        var first = [Int32](repeating: -1, count: groupCount)
        var counts = [Int](repeating: 0, count: groupCount)
        var isConflicting = [Bool](repeating: false, count: groupCount)
        for split in splits {
            forEachLabel(in: split) { group, label, rows in
                if first[group] < 0 { first[group] = label }
                if first[group] != label { isConflicting[group] = true }
                counts[group] += rows
            }
        }
        return isConflicting.indices.filter { isConflicting[$0] }.map { ($0, counts[$0]) }
    }
}
