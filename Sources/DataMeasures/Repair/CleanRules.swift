internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO
internal import TextSimilarity

/// What `Cleaning` compares and preserves in a dataset. It is settled before the first stage, and every task knows it.
struct CleanRules {
    /// The columns that define a duplicate: the input, the target and the label of examples with parts. Otherwise all
    /// that every split has, except identifiers, metadata and the split. Nil if chance explains the equal rows.
    let comparedColumns: [String]?
    /// The input is not among them if chance explains the equal inputs.
    let relations: [RowRelation]
    /// Whether rows with similar texts are related.
    let comparesTexts: Bool
    /// Whether equal rows may differ in a system prompt or in indentation.
    let hasNuances: Bool
    /// The items to drop from training; nil if there is no reference.
    let benchmark: BenchmarkItems?
    /// Whether the input is a single split that is divided.
    let divides: Bool
    let strata: Strata
    /// Nil unless the order of time must be kept.
    let periods: Periods?
    /// Whether each split stays unchanged.
    let isPreserved: [Bool]
    let isUnlabeled: [Bool]
    /// The names of the output splits.
    let outputs: [String]
    let training: Int
    let maxLoss: Double
    /// These rows are neither duplicates nor relatives of any other.
    var flagged: FlaggedDrops?
    /// Whether the first split has all columns of the second.
    private let coversColumns: [[Bool]]

    /// - Throws: If rows cannot be compared, the input is a tar archive, or a kept split does not exist.
    init(_ data: PartitionedData, options: CleanOptions) throws {
        let splits = data.outline.splits
        if let archive = splits.flatMap(\.files).first(where: { DataFile.Format(path: $0.path) == .webDataset }) {
            throw DatasetError(
                "not_supported", archive.path,
                "a clean copy of a tar archive would lack its recordings; unpack it and list them in a manifest first")
        }
        try Self.requireAllData(data)
        let compared = try Self.comparedColumns(data)
        let preserved = try Self.indices(of: options.keptSplits, in: splits.map(\.name))
        isPreserved = splits.indices.map(preserved.contains)
        isUnlabeled = splits.map { data.unlabeledSplits.contains($0.name) }
        let divides = splits.count == 1 && options.divides
        outputs = divides ? Stratification.splits.map(\.name) : splits.map(\.name)
        let columns = splits.map { Set($0.columnNames) }
        coversColumns = columns.map { own in columns.map { own.isSuperset(of: $0) } }
        training = data.trainingSplit
        maxLoss = options.maxLoss
        let input = data.variants.contains(.prompts) ? .prompts : data.inputVariants.last
        let whole = data.variants.contains(.normalised) ? .normalised : data.variants.first
        try data.startEarly(data.hasNuances)
        try data.startEarly { try Periods(data, divides: divides) }
        let ((isChance, benchmark), (strata, comparesTexts)) = try together(
            {
                try together(
                    { try [whole, input].mapTogether { try $0.map(data.chanceExplainsAllMatches) ?? false } },
                    { try Self.benchmark(data) })
            },
            {
                try together(
                    { try Strata(data, column: divides ? data.labelColumn : nil) },
                    { try !data.roles.textIsAnswer && data.reasonForNoProse() == nil })
            })
        hasNuances = try data.hasNuances()
        comparedColumns = isChance[0] ? nil : compared
        periods = try Periods(data, divides: divides)
        // A split by time is meant to share the groups that were only detected.
        let hasDetectedGroups = data.roles.groups.contains { $0.choice != .given }
        let isByTime = try periods != nil || hasDetectedGroups && data.splitDesigns().contains(where: \.kind.isByTime)
        relations = RowRelation.all(data, inputEquality: isChance[1] ? nil : input).filter { $0.dropsRows || !isByTime }
        self.divides = divides
        self.benchmark = benchmark
        self.strata = strata
        self.comparesTexts = comparesTexts
    }

    /// A cleaned copy would lack the files that were not read, unless the settings accept that.
    private static func requireAllData(_ data: PartitionedData) throws(DatasetError) {
        let check = ReadingCheck.files
        let result = [check.result(of: check.outcome(data))].accepting(data.settings.acceptances)[0]
        guard result.verdict == .fail else { return }
        if let omission = data.outline.account.omissions.first {
            throw DatasetError(
                "unread_data", omission.path, "a cleaned copy would lack some of it: \(omission.message)")
        }
        let unread = data.outline.account.unread.filter(\.reason.mayHoldExamples)
        guard let largest = unread.max(by: { $0.bytes < $1.bytes }) else { return }
        throw DatasetError(
            "unread_data", largest.path,
            "it was not read, so a cleaned copy would lack it; name the files of each split with \(option: .train), "
                + "\(option: .validation) and \(option: .test)")
    }

    private static func benchmark(_ data: PartitionedData) throws -> BenchmarkItems? {
        guard let reference = data.outline.reference, !data.textColumns.isEmpty else { return nil }
        guard let items = try BenchmarkItems(data) else {
            throw DatasetError("too_large", reference.path ?? reference.name, BenchmarkItems.reasonForTooLarge(data))
        }
        return items
    }

    /// Whether each row of a part holds an item of the reference, by split.
    func contamination(in part: MeasuredData) -> [[Bool]] {
        part.splits.indices.map { split in
            var rows = [Bool](repeating: false, count: part.splits[split].rowCount)
            for match in benchmark?.matches(in: split, of: part) ?? [] where match.isWhole { rows[match.row] = true }
            return rows
        }
    }

    /// Whether each row of a part lacks the label or the target that training rows have, by split.
    func missingLabels(in part: MeasuredData) -> [[Bool]] {
        let name = part.hasLabels(training) ? part.labelColumn : part.schema.targetColumn
        return part.splits.map { split in
            guard let name, part.outline.type(of: name, in: training) != nil else {
                return Array(repeating: false, count: split.rowCount)
            }
            guard let labels = split.table[name] else { return Array(repeating: true, count: split.rowCount) }
            return (0..<split.rowCount).map(labels.isNull)
        }
    }

    /// Why a row is dropped on request, if it is.
    func flag(of row: RowAddress) -> String? { isPreserved[row.table] ? nil : flagged?[row] }

    /// Which of two duplicates is kept: that in a preserved split, else that in training, else the earlier one.
    func prefers(_ row: RowAddress, to other: RowAddress) -> Bool {
        func rank(_ split: Int) -> Int { isPreserved[split] ? 0 : split == training ? 1 : 2 }
        return (rank(row.table), row) < (rank(other.table), other)
    }

    func hasAllColumns(_ split: Int, of other: Int) -> Bool { coversColumns[split][other] }

    private static func indices(of names: [String], in splits: [String]) throws(DatasetError) -> Set<Int> {
        var indices: Set<Int> = []
        for name in names {
            guard let index = splits.firstIndex(of: name) else {
                let all = splits.joined(separator: ", ")
                throw DatasetError(
                    "unknown_split", "\(option: .keep)", "there is no split '\(name)'; the splits are: \(all)")
            }
            indices.insert(index)
        }
        guard indices.isEmpty || indices.count < splits.count else {
            throw DatasetError(
                "usage", "\(option: .keep)",
                "no split is left to take rows from; leave one out, or add the other splits")
        }
        return indices
    }

    private static func comparedColumns(_ data: some MeasurementContext) throws(DatasetError) -> [String] {
        // `__key__` is the sample name in WebDataset.
        let withheld = data.roles.unlabeledSplits.isEmpty ? nil : data.roles.label
        let excluded = data.schema.metadata.union(["__key__"])
            .union(([data.roles.id, data.roles.split, withheld] + data.roles.otherIDs).compactMap { $0?.column })
        let first = data.outline.splits[0]
        // Several people's answers to one item are no duplicates.
        if data.roles.rowsAreAnswers { return first.columnNames.filter { data.hasColumn($0) } }
        let names =
            data.schema.hasParts || first.derived.contains { data.roles.input.contains($0.name) }
            ? data.outline.comparedColumns : first.columnNames.filter { data.hasColumn($0) && !excluded.contains($0) }
        let source = first.path ?? first.name
        guard !names.isEmpty, data.outline.comparisonNote == nil else {
            throw DatasetError("not_comparable", source, "cannot be cleaned: \(data.reasonForNoComparison)")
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

extension PartitionedData {
    /// Whether the checks excuse every match, within and across splits, as one that chance explains.
    fileprivate func chanceExplainsAllMatches(_ variant: RowEquality) throws -> Bool {
        guard try chanceShare(variant) > 0 else { return false }
        return try (splits.indices.map { (from: $0, other: $0) } + splitPairs).mapTogether {
            try !ChanceMatches(self, from: [$0.from], in: [$0.other], variant).exceedsChance
        }.allSatisfy(\.self)
    }
}

extension MeasurementContext {
    /// The names of the splits that lack the labels which training has.
    var unlabeledSplits: [String] {
        hasLabels(trainingSplit) ? outline.splits.indices.filter { !hasLabels($0) }.map { outline.splits[$0].name } : []
    }
}
