internal import DatasetReader
internal import MapReduce

/// The groups of a protected column that have labeled rows.
struct ProtectedGroups {
    /// The report lists every group, so all of them pass through the plan of a distributed job.
    static let maxInParts = 10_000

    let role: ColumnRoles.Role
    let values: ValueList
    /// The number of rows, by group and class.
    let counts: [[Int]]

    /// Fails in a distributed job if the column has more than `maxInParts` values.
    init?(_ role: ColumnRoles.Role, _ labels: LabelClasses, _ data: PartitionedData) throws {
        if !data.parts.job.isLocal, try data.valueTotals(role.column).get().distinct > Self.maxInParts { return nil }
        let found = try data.parts.reduce("bias.label_rate.groups.\(role.column)") { part -> [[UInt8]: [Int]] in
            let groups = part.valueCodes(role.column)
            var counts = [Int](repeating: 0, count: groups.count * labels.count)
            for split in part.splits.indices {
                for (group, label) in zip(groups.codes[split], labels.codes(in: part, split: split))
                where group >= 0 && label >= 0 {
                    counts[Int(group) * labels.count + Int(label)] += 1
                }
            }
            var found: [[UInt8]: [Int]] = [:]
            groups.forEachValue { code, value in
                let counts = counts[code * labels.count..<(code + 1) * labels.count]
                if counts.contains(where: { $0 > 0 }) { found[Array(value)] = Array(counts) }
            }
            return found
        }.get()
        self.role = role
        values = ValueList(found.keys)
        counts = values.values.map { found[$0]! }
    }
}
