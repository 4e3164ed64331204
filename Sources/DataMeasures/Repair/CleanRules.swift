internal import DatasetReader
internal import TableIO

/// The rules of `CleanPlan` that do not depend on where the rows are.
struct CleanRules {
    /// What is known about a group of equal rows.
    struct Group {
        /// The split of the row that is kept.
        let keptSplit: Int
        /// Whether the group is related to a row of a preserved split.
        let hasRelative: Bool
        /// The output split of the group's component.
        let destination: Int
    }

    /// The columns that define a duplicate: all that every split has, except the identifier and the split.
    let comparedColumns: [String]
    /// The splits that stay unchanged.
    let preserved: Set<Int>
    /// The names of the output splits.
    let outputs: [String]
    let splits: [DatasetOutline.Split]
    private let columns: [Set<String>]
    private let training: Int

    /// - Throws: If rows cannot be compared, the input is a tar archive, or `keeping` is invalid.
    init(_ data: some MeasurementContext, keeping: [String]) throws(DatasetError) {
        let splits = data.outline.splits
        if let archive = splits.flatMap(\.files).first(where: { DataFile.Format(path: $0.path) == .webDataset }) {
            throw DatasetError(
                "not_supported", archive.path,
                "a clean copy of a tar archive would lack its recordings; unpack it and list them in a manifest first")
        }
        self.splits = splits
        comparedColumns = try Self.comparedColumns(data)
        preserved = try Self.indices(of: keeping, in: splits.map(\.name))
        outputs = splits.count > 1 ? splits.map(\.name) : Stratification.splits.map(\.name)
        columns = splits.map { Set($0.columnNames) }
        training = data.trainingSplit
    }

    /// Whether the input is a single split, which is divided.
    var divides: Bool { splits.count == 1 }

    /// Of several duplicates, the first one in the split of the lowest rank is kept. Preserved splits come first, then
    /// training, and then the others in their order.
    func rank(of split: Int) -> Int {
        preserved.contains(split) ? split - splits.count - 1 : split == training ? -1 : split
    }

    /// The split that holds most of a component, or training on a tie.
    ///
    /// - Parameter counts: The number of the component's kept rows in each split.
    func majority(_ counts: [Int]) -> Int {
        counts.indices.max { (counts[$0], $0 == training ? 1 : 0, -$0) < (counts[$1], $1 == training ? 1 : 0, -$1) }!
    }

    /// The output split of a row, or nil if it is dropped, and the reason if it is dropped or moved.
    ///
    /// - Parameter isKept: Whether this is the row that is kept of its group.
    func outcome(split: Int, isKept: Bool, in group: Group) -> (to: Int?, reason: CleanPlan.Change.Reason?) {
        if preserved.contains(split) { return (split, nil) }
        if preserved.contains(group.keptSplit) { return (nil, .duplicate) }
        if group.hasRelative { return (nil, .related) }
        guard isKept || !columns[split].isSubset(of: columns[group.keptSplit]) else { return (nil, .duplicate) }
        return (group.destination, divides || group.destination == split ? nil : .together)
    }

    /// - Parameter sizes: The number of rows in each output split.
    /// - Throws: If preserving some splits empties another.
    func requireRowsLeft(_ sizes: [Int]) throws(DatasetError) {
        guard !preserved.isEmpty, let empty = sizes.indices.first(where: { sizes[$0] == 0 && splits[$0].rowCount > 0 })
        else { return }
        throw DatasetError(
            "nothing_left", "--keep",
            "no row of split '\(outputs[empty])' would be left, because all are related to rows of a kept split; "
                + "keep another split, or choose other group columns")
    }

    private static func indices(of names: [String], in splits: [String]) throws(DatasetError) -> Set<Int> {
        var indices: Set<Int> = []
        for name in names {
            guard let index = splits.firstIndex(of: name) else {
                let all = splits.joined(separator: ", ")
                throw DatasetError("unknown_split", "--keep", "there is no split '\(name)'; the splits are: \(all)")
            }
            indices.insert(index)
        }
        guard indices.isEmpty || indices.count < splits.count else {
            throw DatasetError(
                "usage", "--keep", "no split is left to take rows from; leave one out, or add the other splits")
        }
        return indices
    }

    private static func comparedColumns(_ data: some MeasurementContext) throws(DatasetError) -> [String] {
        // `__key__` is the sample name in WebDataset.
        let excluded = [data.roles.id, data.roles.split].compactMap { $0?.column } + ["__key__"]
        let first = data.outline.splits[0]
        let names = first.columnNames.filter { data.hasColumn($0) && !excluded.contains($0) }
        let source = first.path ?? first.name
        guard !names.isEmpty, data.outline.comparisonNote == nil else {
            throw DatasetError("not_comparable", source, "cannot be cleaned: " + data.reasonForNoComparison)
        }
        guard !data.roles.textIsAnswer || data.roles.audio != nil else {
            throw DatasetError(
                "not_comparable", source,
                "cannot be cleaned: texts are transcripts and the recordings are not among the columns, so equal rows "
                    + "may be different recordings; add a column with their paths or audio")
        }
        return names
    }
}
