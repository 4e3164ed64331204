internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO
internal import TextSimilarity

/// What `Cleaning` compares and preserves in a dataset. It is settled before the first stage, and every task knows it.
struct CleanRules {
    let copyRule: CopyRule
    let chance: ChanceCopies
    let accepted: AcceptedFindings
    /// Whether each split keeps its duplicates, because chance explains them or the user has accepted them.
    let keepsDuplicates: [Bool]
    /// The input is not among them if chance explains the equal inputs.
    let relations: [RowRelation]
    /// The comparisons by which `leakage.exact_overlap` finds copies, without those whose matches chance explains.
    let suspectedCopies: [RowRelation]
    /// Whether rows with similar texts are related.
    let comparesTexts: Bool
    /// The items to drop from training; nil if there is no reference.
    let benchmark: BenchmarkItems?
    /// Whether the input is a single split that is divided.
    let divides: Bool
    let division: Division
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
    /// The names of the input splits.
    private let splitNames: [String]
    /// Whether two splits keep the copies that they share, because the user has accepted them.
    private let keepsCopies: [[Bool]]
    /// Whether each split keeps the items of the reference, because the user has accepted them.
    private let keepsReferenceItems: [Bool]

    /// - Throws: If rows cannot be compared, the input is a tar archive, or a kept split does not exist.
    init(_ data: PartitionedData, options: CleanOptions, accepted: AcceptedFindings) throws {
        let splits = data.outline.splits
        if let archive = splits.flatMap(\.files).first(where: { DataFile.Format(path: $0.path) == .webDataset }) {
            throw DatasetError(
                "not_supported", archive.path,
                "a clean copy of a tar archive would lack its recordings; unpack it and list them in a manifest first")
        }
        try Self.requireSoundReading(data.outline.account, acceptances: data.settings.acceptances)
        let droppedChecks = try FlaggedDrops.resolve(options.allDropped, data.settings).checks
        let forcedChecks = try FlaggedDrops.resolve(options.dropped, data.settings).checks
        let dropsDuplicates = droppedChecks.contains(ExactDuplicates().id)
        let dropsAcceptedDuplicates = forcedChecks.contains(ExactDuplicates().id)
        let accepted = accepted.revoking(forcedChecks)
        let preserved = try Self.indices(of: options.keptSplits, in: splits.map(\.name))
        isPreserved = splits.indices.map(preserved.contains)
        isUnlabeled = splits.map { data.unlabeledSplits.contains($0.name) }
        let divides = splits.count == 1 && options.divides
        if divides { try Self.requireWholeRows(data) }
        let division = try Division(options, divides: divides)
        outputs = divides ? division.splits.map(\.name) : splits.map(\.name)
        training = data.trainingSplit
        maxLoss = options.maxLoss
        try data.startEarly { try RowRelation.ofChats(in: data) }
        try data.startEarly { try CopyRule.surveys(data).get() }
        try data.startEarly { try Periods(data, dividing: divides ? division : nil, accepted: accepted) }
        let ((chance, benchmark), (strata, comparesTexts)) = try together(
            { try together({ try ChanceCopies(data) }, { try Self.benchmark(data) }) },
            {
                try together(
                    { try Strata(data, column: divides ? data.labelColumn : nil) },
                    { try !data.roles.textIsAnswer && data.outcomeWithoutProse() == nil })
            })
        copyRule = try CopyRule(data, comparesIdentifier: chance.needsIdentifier, comparesOnlyText: dropsDuplicates)
        let names = splits.map(\.name)
        keepsDuplicates = zip(names, chance.explainsDuplicates).map { split, isChance in
            (isChance && !dropsDuplicates) || (!dropsAcceptedDuplicates && accepted.keepsDuplicates(in: split))
        }
        keepsCopies = names.map { split in
            names.map { $0 != split && accepted.keepsOverlap(foundBy: ExactOverlap().id, between: [split, $0]) }
        }
        keepsReferenceItems = names.map { split in
            data.outline.reference.map { accepted.accepts(ReferenceOverlap().id, between: [split, $0.name]) } ?? false
        }
        periods = try Periods(data, dividing: divides ? division : nil, accepted: accepted)
        // A split by time is meant to share the groups that were only detected.
        let hasDetectedGroups = data.roles.groups.contains { $0.choice != .given }
        let isByTime = try periods != nil || hasDetectedGroups && data.splitDesigns().contains(where: \.kind.isByTime)
        let variants = [chance.explainsInputs ? nil : data.inputEquality, chance.explainsRows ? nil : data.rowEquality]
        suspectedCopies = chance.needsIdentifier ? [] : variants.compactMap(\.self).distinct.map(RowRelation.input)
        let relatesInputs = data.inputEquality != nil && (chance.needsIdentifier || !chance.explainsInputs)
        let isTooLoose = try !comparesTexts && !suspectedCopies.isEmpty && Self.equatesMostRows(data)
        let inputs = (relatesInputs ? [.storedInput(copyRule)] : []) + (isTooLoose ? [] : suspectedCopies)
        relations =
            try RowRelation.all(data, inputs: inputs).filter { $0.dropsRows || !isByTime }
            + RowRelation.ofChats(in: data)
        splitNames = names
        self.accepted = accepted
        self.chance = chance
        self.divides = divides
        self.division = division
        self.benchmark = benchmark
        self.strata = strata
        self.comparesTexts = comparesTexts
    }

    /// Whether the checks' loosest comparison leaves too few distinct rows to divide, as in a table of genotypes.
    private static func equatesMostRows(_ data: PartitionedData) throws -> Bool {
        guard data.rowEquality == .normalised else { return false }
        let bySplits = try data.equalPairs(.normalised).get()
        let pairs = bySplits.indices.reduce(0) { $0 + bySplits[$1][$1...].reduce(0, +) }
        // An average row equals more than 20 others, and more than 2 % of all rows.
        let rows = Double(data.rowCount)
        return 2 * pairs / rows > max(20, 0.02 * rows)
    }

    /// Refuses a reading that joins files on a guess, or whose cleaned copy would lack the files that were not read.
    ///
    /// The settings can accept either.
    static func requireSoundReading(_ account: ReadingAccount, acceptances: [Acceptance]) throws(DatasetError) {
        let results = ReadingCheck.allCases.compactMap {
            $0.result(for: account, questions: account.questions + account.questionsAboutUnread)
        }.accepting(acceptances)
        if let proposal = account.proposal,
            let guess = ReadingCheck.open(account.questions, of: account, results: results).first(where: \.joinsFiles)
        {
            throw DatasetError(
                "unconfirmed_reading", proposal.folder,
                "cleaning joins no files on a guess. \(guess.text) Confirm or correct the reading with quorum init, and clean with \(option: .settings)"
            )
        }
        guard results.first(where: { $0.id == ReadingCheck.files.id })?.verdict == .fail else { return }
        if let omission = account.omissions.first {
            throw DatasetError(
                "unread_data", omission.path, "a cleaned copy would lack some of it: \(omission.message)")
        }
        guard let largest = account.missedFiles.first else { return }
        throw DatasetError(
            "unread_data", largest.path,
            "it was not read, so a cleaned copy would lack it; name the files of each split with \(option: .train), "
                + "\(option: .validation) and \(option: .test), or list it under skip in a settings file")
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
            guard !keepsReferenceItems[split] else { return rows }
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

    /// Whether the user has accepted the copies that two splits share.
    func keepsCopies(between split: Int, and other: Int) -> Bool { keepsCopies[split][other] }

    /// Whether any two splits keep the copies that they share.
    var keepsAnyCopies: Bool { keepsCopies.joined().contains(true) }

    /// For each split, the scopes in which a relation connects its rows. Only rows in the same scope are related.
    ///
    /// There is one scope for all splits, unless some of them may stay related. Then each other pair has its own.
    ///
    /// - Parameters:
    ///   - check: The check that reports rows of two splits with this relation.
    ///   - isolated: The splits whose rows have the relation to those of other splits only by chance.
    func scopes(foundBy check: String, column: String? = nil, isolated: [Int] = []) -> [[Int]] {
        let splits = splitNames.indices
        let pairs = splits.flatMap { split in splits.filter { $0 > split }.map { [split, $0] } }
        let separated = pairs.filter { pair in
            !pair.contains(where: isolated.contains)
                && !accepted.keepsOverlap(foundBy: check, column: column, between: Set(pair.map { splitNames[$0] }))
        }
        guard separated.count < pairs.count else { return splits.map { _ in [0] } }
        return splits.map { split in separated.indices.filter { separated[$0].contains(split) } }
    }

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
}

extension MeasurementContext {
    /// The names of the splits that lack the labels which training has.
    var unlabeledSplits: [String] {
        hasLabels(trainingSplit) ? outline.splits.indices.filter { !hasLabels($0) }.map { outline.splits[$0].name } : []
    }
}
