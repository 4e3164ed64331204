internal import QuorumCore
internal import TableIO

extension Dataset {
    /// Where the rows of one subset's split are in a united dataset.
    package struct UnitedRows {
        /// The indices of the subset, and of the split in that subset.
        package let subset: Int
        package let split: Int
        package let rows: Range<Int>
    }

    /// The name of the only column of a united dataset whose subsets have different inputs.
    private static let unitedInput = "input"

    /// Joins subsets by split, for the checks that compare what one model is trained and tested on.
    ///
    /// Subsets with the same columns and roles keep them. Otherwise each row is only the text of its input.
    ///
    /// - Parameter name: Returns the united split that a subset's split goes into.
    /// - Returns: The dataset and, for each of its splits, where its rows are from.
    /// - Throws: If the subsets have different columns, and one of them has no text.
    package static func uniting(
        _ subsets: [Dataset], threads: Int, name: (Split) -> String
    ) throws(DatasetError) -> (dataset: Dataset, origins: [[UnitedRows]]) {
        let first = subsets[0]
        let areAlike = subsets.allSatisfy {
            $0.comparedInput == first.comparedInput && $0.roles.audio == first.roles.audio
        }
        if !areAlike, let table = subsets.first(where: { $0.roles.text == nil }) {
            throw DatasetError(
                "no_shared_column", table.splits[0].displayPath,
                "its input is in other columns than that of \(first.splits[0].displayPath), so the subsets cannot train one model; rename the columns, or remove 'together'"
            )
        }
        var parts: [String: [(origin: UnitedRows, split: Split)]] = [:]
        var seen: Set<[String]> = []
        for (index, subset) in subsets.enumerated() {
            for (number, split) in subset.splits.enumerated() {
                // Several subsets may share their held-out files.
                let mayRepeat = !split.files.isEmpty && name(split) != "train"
                guard !mayRepeat || seen.insert([split.name] + split.files.map(\.path)).inserted else { continue }
                var part = split
                part.table = Table(
                    columns: areAlike
                        ? split.table.columns : [split.table[subset.roles.text!.column]!.renamed(unitedInput)])
                let start = parts[name(split)]?.last?.origin.rows.upperBound ?? 0
                parts[name(split), default: []].append(
                    (UnitedRows(subset: index, split: number, rows: start..<start + split.rowCount), part))
            }
        }
        let names = parts.keys.sorted(by: SplitName.precedes)
        var roles = ColumnRoles(label: .init("none"), text: .init(unitedInput), id: .init("none"))
        if areAlike {
            roles = ColumnRoles(
                label: .init("none"),
                groups: first.roles.groups.filter { group in
                    group.choice == .given && subsets.allSatisfy { $0.roles.groups.contains(group) }
                }, audio: first.roles.audio)
            roles.input = first.roles.audio == nil ? first.comparedInput : []
        }
        var options = ReadingOptions()
        options.audioRoot = first.splits[0].audioRoot
        options.opensPictureFiles = first.splits[0].opensPictureFiles
        let dataset = try Dataset(
            assembling: names.map { Split(uniting: parts[$0]!.map(\.split), name: $0) }, reference: nil, roles: roles,
            options: options, mayDivide: false, threads: threads)
        return (dataset, names.map { parts[$0]!.map(\.origin) })
    }

    /// The columns of the files that hold what a model is given.
    package var comparedInput: [String] {
        guard !roles.schema.hasParts else { return roles.schema.input.map(\.source).distinct }
        return comparedColumns.filter { $0 != roles.label?.column && !roles.schema.targetColumns.contains($0) }
    }
}

extension Dataset.Split {
    /// Concatenates splits. Each row keeps its file and its place in that file.
    fileprivate init(uniting splits: [Dataset.Split], name: String) {
        var files: [Dataset.File] = []
        var fileRows: [Int] = []
        var start = 0
        for split in splits {
            let own =
                split.files.isEmpty
                ? [Dataset.File(path: split.displayPath, sha256: nil, rows: split.rowCount)] : split.files
            fileRows += (0..<split.rowCount).map { start + split.position($0) }
            start += own.reduce(0) { $0 + $1.rows }
            files += own
        }
        let hasRecordings = splits.contains { $0.recordings != nil }
        self.init(
            name: name, path: files.count == 1 ? files[0].path : name, table: Table.joined(splits.map(\.table)),
            fileRows: fileRows, files: files,
            recordings: hasRecordings
                ? splits.flatMap { $0.recordings ?? Array(repeating: nil, count: $0.rowCount) } : nil)
    }
}
