internal import QuorumCore
internal import TableIO

/// Quorum's reading of a folder that has no manifest or card. Names decide, and the files' rows where names do not.
struct FolderProposal {
    /// The description of a folder of tables. It is nil if each file is one example.
    private(set) var description: DatasetDescription?
    /// The layout of a folder in which each file is one example.
    private(set) var mediaLayout = DataLayout(splits: [])
    /// The files that are left out, and the questions.
    private(set) var account = ReadingAccount()
    private(set) var notes: [String] = []
    /// Whether the folder alone says as much as the description, because it is one dataset and raises no question.
    private(set) var isImplied = true

    private let folder: String
    /// The paths are relative to the folder.
    private var unread: [String: UnreadFiles.Reason]

    /// - Parameters:
    ///   - skipped: The canonical paths of the files that the user leaves out.
    ///   - joined: The canonical paths of the files that the user joins to others.
    init(
        _ folder: String, selection: DatasetCollection.Selection, skipped: Set<String> = [], joined: Set<String> = []
    ) throws(DatasetError) {
        self.folder = folder
        let contents = try FolderContents(folder, skipped: skipped, joined: joined)
        unread = contents.unread
        let hasMedia = contents.hasExampleFiles
        let files = try chooseFold(among: hasMedia ? contents.data : contents.candidates, selection)
        let splits = Self.splits(of: files, isCleaned: contents.isCleaned)
        if hasMedia {
            layOutMedia(files, splits: splits)
        } else {
            try Self.checkShards(files, folder)
            describeTables(files, splits: splits, selection)
        }
        account.unread = UnreadFiles.list(unread, in: folder)
        guard !selection.needsOneDataset else { return }
        account.proposal = .init(
            folder: folder, lines: (isImplied ? DatasetDescription(data: folder) : description!).lines)
    }

    /// Folds that each have splits are alternatives, of which one is read unless subsets are asked for.
    private mutating func chooseFold(among files: [String], _ selection: DatasetCollection.Selection)
        throws(DatasetError) -> [String]
    {
        let folds = Folds.names(in: files)
        let areAlternatives = Self.foldsHaveSplits(files)
        if let configuration = selection.configuration, !(areAlternatives && folds.contains(configuration)) {
            throw DatasetError(
                "no_configuration", folder,
                areAlternatives
                    ? "there is no fold '\(configuration)'; there are: \(folds.joined(separator: ", "))"
                    : "it has no README.md that lists configurations; omit \(option: .config)")
        }
        guard areAlternatives, selection.subsets.isEmpty || selection.configuration != nil else { return files }
        let chosen = selection.configuration ?? folds[0]
        for file in files where Folds.name(in: file) ?? chosen != chosen { unread[file] = .otherConfiguration }
        notes = [DataLayout.note(chosen: chosen, of: folds, noun: "fold")]
        return files.filter { Folds.name(in: $0) ?? chosen == chosen }
    }

    private static func foldsHaveSplits(_ files: [String]) -> Bool {
        guard !Folds.names(in: files).isEmpty else { return false }
        return SplitName.ofEach(files).keys.contains { Folds.name(in: $0) != nil }
    }

    /// The split of each file that names one. Folds without splits are the splits.
    private static func splits(of files: [String], isCleaned: Bool) -> [String: String] {
        var splits = SplitName.ofEach(files)
        for file in files where isCleaned && !file.contains("/") {
            splits[file] = file.lastIndex(of: ".").map { String(file[..<$0]) }
        }
        guard !Folds.names(in: files).isEmpty, !foldsHaveSplits(files) else { return splits }
        for file in files where splits[file] == nil { splits[file] = Folds.name(in: file) }
        return splits
    }

    // MARK: - Tables

    private mutating func describeTables(
        _ files: [String], splits: [String: String], _ selection: DatasetCollection.Selection
    ) {
        let candidates = Set(files)
        let others = unread.filter { file, reason in
            !candidates.contains(file) && [.noSplit, .unsupported, .otherFormat, .notData].contains(reason)
                && DataFile.Format(path: file) == nil
                && (TableFormat.isPlainText(file) || !FileRole.hasKnownExtension(file))
                && (reason != .notData || SplitName.of(file) != nil)
        }
        let arrangement = Arrangement(
            tables: files, splits: splits, others: others.keys.sorted(), evidence: RowEvidence(in: folder))
        let pooled = arrangement.pooled
        let isOneDataset = arrangement.placements.allSatisfy { $0.subset.isEmpty }
        let ownSplits = Set(arrangement.placements.map(\.split))
        let isPooled =
            selection.needsOneDataset
            || selection.earlierSplits.map { !isOneDataset || $0 != ownSplits && $0 == Set(pooled.keys) } ?? false
        let read = isPooled ? pooled.values.flatMap(\.self) : arrangement.placements.flatMap(\.source.files)
        for file in read { unread[file] = nil }
        let byName = FolderContents.reasons(forUnread: files + unread.keys, besides: read, in: folder)
        for file in files where unread[file] == nil { unread[file] = byName[file] }
        // A file that only seems to be a copy, by its name, may hold other rows.
        for file in files where unread[file] == .otherFormat { unread[file] = .otherRows }
        for (file, reason) in arrangement.leftOut where byName[file] ?? .auxiliary != .auxiliary {
            unread[file] = isPooled && reason == .joined ? .otherColumns : reason
        }
        guard !isPooled else {
            return pool(pooled, arrangement, isOneDataset: isOneDataset && ownSplits == Set(pooled.keys))
        }
        account.questions = arrangement.questions
        let skipped = byName.filter { $1.needsDescription && unread[$0] != .joined && unread[$0] != .skipped }.keys
        let relative = arrangement.description(in: folder, skipping: Array(skipped))
        description = relative.mappingPaths { folder + "/" + $0 }
        let leavesOutData = !ReadingAccount(unread: UnreadFiles.list(unread, in: folder), readBytes: size(of: read))
            .questionsAboutUnread.isEmpty
        isImplied =
            isOneDataset && ownSplits == Set(pooled.keys) && arrangement.questions.isEmpty && !leavesOutData
    }

    private func size(of files: [String]) -> Int {
        files.compactMap { FilePattern.size(of: folder + "/" + $0) }.reduce(0, +)
    }

    /// Describes the folder as one dataset.
    ///
    /// - Parameter isOneDataset: Whether the arrangement has the same splits, so that nothing more is joined.
    private mutating func pool(_ files: [String: [String]], _ arrangement: Arrangement, isOneDataset: Bool) {
        description = DatasetDescription(splits: files.map { ($0, $1.map { folder + "/" + $0 }) })
        let joined = files.sorted { $0.key < $1.key }.map(\.value).filter { $0.count > 1 }.flatMap { $0.sorted() }
        let joinsMore =
            !isOneDataset || !arrangement.alternatives.isEmpty || arrangement.questions.contains { $0.topic == .parts }
        account.questions = arrangement.questions.filter { $0.topic == .synonyms }
        if joinsMore, !joined.isEmpty {
            account.questions.insert(ReadingQuestion(topic: .pooled, files: joined), at: 0)
        }
    }

    /// Checks that no shard is missing among files named `NAME-00000-of-00002`.
    private static func checkShards(_ files: [String], _ folder: String) throws(DatasetError) {
        var shards: [String: (name: String, count: Int, found: Set<Int>)] = [:]
        for file in files {
            let parent = file.lastIndex(of: "/").map { String(file[...$0]) } ?? ""
            let stem = String(file.dropFirst(parent.count).prefix { $0 != "." })
            guard let shard = SplitName.Shard(stem) else { continue }
            let name = parent + shard.name
            shards["\(name) of \(shard.count)", default: (name, shard.count, [])].found.insert(shard.index)
        }
        for (_, shard) in shards.sorted(by: { $0.key < $1.key }) {
            if let missing = (0..<shard.count).first(where: { !shard.found.contains($0) }) {
                throw DatasetError(
                    "missing_file", folder,
                    "file \(missing + 1) of \(shard.count) of '\(shard.name)' is missing "
                        + "(numbering starts at 00000); get it, or name those to measure with \(option: .train)")
            }
        }
    }

    // MARK: - Files that are one example each

    private mutating func layOutMedia(_ files: [String], splits: [String: String]) {
        var bySplit = Dictionary(grouping: files.filter { splits[$0] != nil }) { splits[$0]! }
        var doubts: [String] = []
        if !bySplit.isEmpty {
            let others = files.filter { splits[$0] == nil }
            unread.merge(FolderContents.reasons(forUnread: others, besides: Array(splits.keys), in: folder)) { $1 }
        } else if files.allSatisfy(ClassFolders.isMedia),
            let lists = SplitLists(of: files, among: Array(unread.keys), in: folder)
        {
            (bySplit, doubts) = (lists.filesBySplit, lists.doubts)
            unread.merge(lists.unread) { $1 }
        } else {
            bySplit = [DataLayout.unnamed: files]
        }
        doubts = ClassFolders.doubts(about: Set(bySplit.values.joined().filter(ClassFolders.isMedia)).sorted()) + doubts
        account.questions = doubts.map { ReadingQuestion(topic: .examples, detail: $0) }
        mediaLayout.splits = bySplit.keys.sorted(by: SplitName.precedes).map { name in
            let files = bySplit[name]!.map { folder + "/" + $0 }
            return DataLayout.Split(name: name, files: files, origin: files.count == 1 ? files[0] : folder)
        }
    }
}
