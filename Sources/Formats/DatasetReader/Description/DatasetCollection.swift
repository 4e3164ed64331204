internal import QuorumCore

/// The files to read for a description: one dataset, or several subsets that are each a dataset.
package struct DatasetCollection {
    /// What the user has chosen among the datasets that a description offers.
    package struct Selection {
        /// A configuration of a Hub card, or a fold.
        package var configuration: String?
        /// The names or globs of the subsets to read; empty for all.
        package var subsets: [String] = []
        /// Whether a folder is one dataset, whatever it holds. The files of its subsets are then joined by split.
        package var needsOneDataset = false
        /// The splits of a baseline without subsets. A folder is one dataset if that gives it these splits.
        package var earlierSplits: Set<String>?

        package init(configuration: String? = nil, subsets: [String] = [], needsOneDataset: Bool = false) {
            self.configuration = configuration
            self.subsets = subsets
            self.needsOneDataset = needsOneDataset
        }
    }

    /// Reads a folder as a speech corpus, or returns nil if it is none. The split is nil unless the user has named it.
    typealias CorpusReader = (_ folder: String, _ split: String?) throws(DatasetError) -> RawDataset?

    /// In the order of their names.
    package private(set) var subsets: [DataLayout] = []
    /// The files that belong to no subset, and the questions about the whole. One dataset has these in its layout.
    package var account = ReadingAccount()
    package private(set) var notes: [String] = []
    /// The description that was followed. A folder in it is replaced by Quorum's proposal, if that says more.
    package private(set) var description: DatasetDescription
    /// Quorum's description of a folder of tables, even if the folder alone says as much.
    package private(set) var proposal: DatasetDescription?
    /// Whether the data is reported subset by subset. It is not if it has no subsets, or one was chosen by its name.
    package private(set) var hasSubsets = false

    /// - Throws: If a path matches nothing, a split or subset has a bad name, or the selection is not in the data.
    init(
        _ description: DatasetDescription, selection: Selection, corpora: CorpusReader = { _, _ in nil }
    ) throws(DatasetError) {
        self.description = description
        guard !description.isEmpty else { throw DatasetError.noFiles(in: "", split: DataLayout.unnamed) }
        if let folder = description.folder {
            try read(folder: folder, selection, corpora)
        } else {
            guard selection.configuration == nil else {
                throw DatasetError(
                    "no_configuration", description.paths.joined(separator: ", "),
                    "only a dataset's folder has configurations; name that folder, or omit \(option: .config)")
            }
            let files = try DescribedFiles(description)
            subsets = try files.layouts(corpora: corpora)
            // Only a settings file can say which files to skip.
            if description.hasPlaceholders && description.entries[0].line != nil || !description.skipped.isEmpty {
                account.unread = try files.unreadFiles(of: description)
            }
        }
        try checkOverrides()
        account.readBytes = Set(subsets.flatMap(\.files)).compactMap(FilePattern.size).reduce(0, +)
        try select(selection.subsets)
        guard !hasSubsets else {
            // A subset raises questions about its columns only in a folder that nobody has described.
            let proposal = account.proposal.map { ReadingAccount.Proposal(folder: $0.folder, lines: []) }
            for index in subsets.indices { subsets[index].account.proposal = proposal }
            return
        }
        subsets[0].account.readBytes = 0
        subsets[0].account = subsets[0].account.adding(account)
        subsets[0].notes = notes + subsets[0].notes
    }

    /// Data whose rows another program supplies.
    ///
    /// - Parameter names: The names of the subsets; empty if there are none.
    /// - Throws: If the description has a block for a subset that is not among them.
    package init(names: [String], description: DatasetDescription) throws(DatasetError) {
        self.description = description
        subsets = (names.isEmpty ? [""] : names).map { DataLayout(splits: [], subset: $0) }
        hasSubsets = !names.isEmpty
        try checkOverrides()
    }

    /// Subsets that the tasks of a job have read.
    package init(_ outline: CollectionOutline) {
        description = DatasetDescription(splits: [(DataLayout.unnamed, outline.paths)])
        subsets = outline.names.map { DataLayout(splits: [], subset: $0) }
        (account, notes, hasSubsets) = (outline.account, outline.notes, true)
    }

    /// Reads other files in place of some, such as corrected copies in another format.
    package mutating func replaceFiles(_ replacements: [String: String]) {
        for index in subsets.indices {
            subsets[index].splits = subsets[index].splits.map { split in
                DataLayout.Split(
                    name: split.name, files: split.files.map { replacements[$0] ?? $0 }, origin: split.origin)
            }
        }
    }

    /// The layout of the only dataset.
    ///
    /// - Throws: If the description has subsets, and none was chosen.
    package func onlyLayout() throws(DatasetError) -> DataLayout {
        guard hasSubsets else { return subsets[0] }
        throw DatasetError(
            "several_subsets", description.paths.joined(separator: ", "),
            "this reads one subset at a time; choose one with \(option: .subset): \(Self.list(subsets.map(\.subset)))")
    }

    private mutating func read(folder: String, _ selection: Selection, _ corpora: CorpusReader) throws(DatasetError) {
        if selection.configuration == nil, let corpus = try corpora(folder, nil) {
            subsets = [DataLayout(splits: [], corpora: [corpus])]
            return
        }
        if let declared = try DataLayout.declared(in: folder, selection: selection) {
            (subsets, account) = declared
            return
        }
        let joined = (description.joins + description.entries[0].joins).map(\.path)
        let proposal = try FolderProposal(
            folder, selection: selection, skipped: DescribedFiles.files(matching: description.skipped),
            joined: DescribedFiles.files(matching: joined))
        (account, notes) = (proposal.account, proposal.notes)
        guard var proposed = proposal.description else {
            subsets = [proposal.mediaLayout]
            return
        }
        for index in proposed.entries.indices {
            proposed.entries[index].rename.merge(description.entries[0].rename) { $1 }
            proposed.entries[index].joins += description.entries[0].joins
        }
        proposed.joins += description.joins
        proposed.skipped += description.skipped
        proposed.overrides = description.overrides
        proposed.isTogether = description.isTogether
        subsets = try DescribedFiles(proposed).layouts(corpora: { _, _ in nil }, proposedFor: folder)
        self.proposal = proposed
        if !proposal.isImplied { description = proposed }
    }

    private func checkOverrides() throws(DatasetError) {
        let names = subsets.map(\.subset)
        let known = Set(names)
        for override in description.overrides where !known.contains(override.subset) {
            guard !names.contains(where: { !$0.isEmpty && SubsetPattern.matches(override.subset, $0) }) else {
                continue
            }
            throw override.line.locating(noSuchSubset(override.subset))
        }
    }

    private mutating func select(_ patterns: [String]) throws(DatasetError) {
        // Files outside the blocks under `subsets` are a subset too.
        if subsets.count > 1, subsets[0].subset.isEmpty { subsets[0].subset = "default" }
        for pattern in patterns
        where !subsets.contains(where: { !$0.subset.isEmpty && SubsetPattern.matches(pattern, $0.subset) }) {
            throw noSuchSubset(pattern)
        }
        if patterns.count == 1, let named = subsets.first(where: { $0.subset == patterns[0] }) {
            subsets = [named]
            return
        }
        if !patterns.isEmpty {
            subsets.removeAll { layout in !patterns.contains { SubsetPattern.matches($0, layout.subset) } }
        }
        hasSubsets = subsets.contains { !$0.subset.isEmpty }
    }

    private func noSuchSubset(_ pattern: String) -> DatasetError {
        let names = subsets.map(\.subset).filter { !$0.isEmpty }
        guard !names.isEmpty else {
            return DatasetError(
                "no_subset", pattern, "the data has no subsets; put {subset} or {variant} into its paths to make some")
        }
        if let nearest = Suggestion.nearest(to: pattern, among: names) {
            return DatasetError("no_subset", pattern, "there is no such subset; did you mean '\(nearest)'?")
        }
        return DatasetError("no_subset", pattern, "there is no such subset; there are: \(Self.list(names))")
    }

    private static func list(_ names: [String]) -> String { NameList.text(names, limit: 20) }
}
