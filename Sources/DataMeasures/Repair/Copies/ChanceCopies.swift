internal import DatasetReader
internal import MapReduce

/// Which equal rows cleaning keeps because they are equal by chance, as in a table of few distinct values.
struct ChanceCopies {
    /// Whether only the identifier can tell a copy from a coincidence.
    private(set) var needsIdentifier = false
    /// For each split, whether chance explains all of its duplicates.
    private(set) var explainsDuplicates: [Bool]
    /// For each split, whether chance explains all of its matches with the other splits.
    private(set) var explainsOverlap: [Bool]
    /// Whether chance explains all rows with equal inputs.
    let explainsInputs: Bool
    /// Whether chance explains all equal rows.
    let explainsRows: Bool

    init(_ data: PartitionedData) throws {
        let splits = data.splits.indices
        let (rows, inputs) = try together(
            { try Self.matches(data.rowEquality, data) }, { try Self.matches(data.inputEquality, data) })
        explainsDuplicates = splits.map { _ in false }
        explainsOverlap = explainsDuplicates
        explainsInputs = inputs?.joined().allSatisfy { !$0.exceedsChance } ?? false
        explainsRows = rows?.joined().allSatisfy { !$0.exceedsChance } ?? false
        guard let rows else { return }
        let hasRecords = try splits.mapTogether { split in
            try splits.mapTogether { try data.repeatedRecords(.raw, in: split, and: $0) != nil }
        }
        // A code that was taken for an identifier may be the input. It is ignored only if no match can be a coincidence.
        let mayBeInput = data.roles.recordIdentifier.map(data.roles.codeColumns.contains) ?? false
        needsIdentifier =
            explainsRows
            ? hasRecords.joined().contains(true) : mayBeInput && rows.joined().contains { $0.expected >= 1 }
        guard explainsRows || needsIdentifier else {
            let areFew = try Self.haveFewDuplicates(data)
            explainsDuplicates = splits.map { (areFew[$0] || !rows[$0][$0].exceedsChance) && !hasRecords[$0][$0] }
            return
        }
        explainsDuplicates = splits.map { !hasRecords[$0][$0] }
        explainsOverlap = splits.map { split in splits.allSatisfy { $0 == split || !hasRecords[split][$0] } }
    }

    /// Whether each split has no more equal pairs than its share of those that chance gives the whole dataset.
    ///
    /// `ChanceMatches` assumes that copies are spread evenly. A leak then makes each split's own matches look like copies.
    private static func haveFewDuplicates(_ data: PartitionedData) throws -> [Bool] {
        let variant = data.rowEquality!
        let pairs = try data.equalPairs(variant).get()
        let allPairs = pairs.indices.reduce(0) { $0 + pairs[$1][$1...].reduce(0, +) }
        let byChance = try data.chanceShare(variant) * allPairs
        return data.splits.enumerated().map { index, split in
            let share = Double(split.rowCount) / Double(data.rowCount)
            let (own, expected) = (pairs[index][index], byChance * share * share)
            // A handful of copies is never significant, so the estimate must explain a fair part of them too.
            return own <= 2 * expected && !ChanceMatches.exceeds(Int(own), expected: expected)
        }
    }

    /// Compares the matches of every two splits with chance. Returns nil if chance cannot make such rows equal.
    private static func matches(_ variant: RowEquality?, _ data: PartitionedData) throws -> [[ChanceMatches]]? {
        guard let variant, try data.chanceShare(variant) > 0 else { return nil }
        return try data.splits.indices.mapTogether { split in
            try data.splits.indices.mapTogether { try ChanceMatches(data, from: [split], in: [$0], variant) }
        }
    }
}
