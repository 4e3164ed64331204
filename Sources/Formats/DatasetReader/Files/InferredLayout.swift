internal import QuorumCore
internal import TableIO

/// The splits of a folder that has no manifest or card. Names decide, and the files' rows where names do not.
struct InferredLayout {
    private let folder: String
    /// All paths are relative to the folder.
    private var filesBySplit: [String: [String]] = [:]
    private var unread: [String: UnreadFiles.Reason]
    private var notes: [String] = []
    private var doubtsAboutLists: [String] = []
    private var comparison: FileComparison

    init(_ folder: String, configuration: String?) throws(DatasetError) {
        self.folder = folder
        comparison = FileComparison(in: folder)
        let contents = try FolderContents(folder)
        unread = contents.unread
        try assignByNames(contents, configuration: configuration)
        separateParallelSets()
        for name in names { try Self.checkShards(filesBySplit[name]!, folder) }
        if contents.data.contains(where: ClassFolders.isMedia) { applySplitLists() } else { compareRows() }
        findFalseCopies()
    }

    var layout: DataLayout {
        let doubts =
            names.compactMap { Self.doubt(joining: filesBySplit[$0]!, as: $0) }
            + ClassFolders.doubts(about: Set(filesBySplit.values.joined().filter(ClassFolders.isMedia)).sorted())
        let account = ReadingAccount(
            unread: UnreadFiles.list(unread, in: folder),
            doubts: doubts + doubtsAboutLists + Self.doubts(aboutSynonyms: names))
        let splits = names.map { name in
            let files = filesBySplit[name]!.map { folder + "/" + $0 }
            return DataLayout.Split(name: name, files: files, origin: files.count == 1 ? files[0] : folder)
        }
        return DataLayout(splits: splits, account: account, notes: notes + account.doubts)
    }

    private var names: [String] { filesBySplit.keys.sorted(by: SplitName.precedes) }

    /// Folds that each have splits are alternatives, of which one is read. Other folds are the splits.
    private mutating func assignByNames(_ contents: FolderContents, configuration: String?) throws(DatasetError) {
        var files = contents.data
        let folds = Folds.names(in: files)
        var splits = SplitName.ofEach(files)
        for file in files where contents.isCleaned && !file.contains("/") {
            splits[file] = file.lastIndex(of: ".").map { String(file[..<$0]) }
        }
        let areAlternatives = !folds.isEmpty && files.contains { Folds.name(in: $0) != nil && splits[$0] != nil }
        if let configuration, !(areAlternatives && folds.contains(configuration)) {
            throw DatasetError(
                "no_configuration", folder,
                areAlternatives
                    ? "there is no fold '\(configuration)'; there are: \(folds.joined(separator: ", "))"
                    : "it has no README.md that lists configurations; omit \(option: .config)")
        }
        if areAlternatives {
            let chosen = configuration ?? folds[0]
            for file in files where Folds.name(in: file) ?? chosen != chosen { unread[file] = .otherConfiguration }
            files.removeAll { unread[$0] != nil }
            notes = [DataLayout.note(chosen: chosen, of: folds, noun: "fold")]
        }
        var others: [String] = []
        for file in files {
            if let split = splits[file] ?? (folds.isEmpty || areAlternatives ? nil : Folds.name(in: file)) {
                filesBySplit[split, default: []].append(file)
            } else {
                others.append(file)
            }
        }
        if filesBySplit.isEmpty {
            filesBySplit = [DataLayout.unnamed: contents.data]
        } else {
            let reasons = FolderContents.reasons(
                forUnread: others, besides: filesBySplit.values.flatMap(\.self), in: folder)
            unread.merge(reasons) { $1 }
        }
    }

    private mutating func separateParallelSets() {
        for (name, files) in filesBySplit {
            guard let sets = ParallelFiles.sets(among: files) else { continue }
            filesBySplit[name] = nil
            filesBySplit.merge(sets, uniquingKeysWith: +)
        }
    }

    private mutating func applySplitLists() {
        guard let media = filesBySplit[DataLayout.unnamed], media.allSatisfy(ClassFolders.isMedia),
            let lists = SplitLists(of: media, among: Array(unread.keys), in: folder)
        else { return }
        filesBySplit = lists.filesBySplit
        unread.merge(lists.unread) { $1 }
        doubtsAboutLists = lists.doubts
    }

    private mutating func compareRows() {
        for name in names {
            guard let files = filesBySplit[name], Self.mayBeAlternatives(files) else { continue }
            let alternatives = comparison.alternatives(among: files, isNamedSplit: name != DataLayout.unnamed)
            filesBySplit[name] = files.filter { alternatives[$0] == nil }
            unread.merge(alternatives) { $1 }
        }
        let read = Array(filesBySplit.values.joined())
        for file in unread.filter({ $0.value == .noSplit || $0.value == .larger }).keys.sorted() {
            // A file such as `trainval.csv` is meant to be trained on.
            let mayHoldTest = SplitName.of(file) == nil && !file.lowercased().contains("train")
            let splits = names.filter { mayHoldTest || QuorumCore.Split(name: $0) != .test }
            if comparison.combines(splits.compactMap { filesBySplit[$0] }, in: file) {
                unread[file] = .repeated
            } else if unread[file] == .noSplit, comparison.hasColumns(of: read, file) {
                unread[file] = .sameColumns
            }
        }
    }

    /// Checks the files that only their names show to be copies.
    private mutating func findFalseCopies() {
        let read = filesBySplit.values.joined().filter { !ClassFolders.isMedia($0) }
        let byBase = Dictionary(grouping: read, by: FileVariants.base)
        let copies = unread.filter { [.otherFormat, .unlabeledCopy, .otherVersion].contains($0.value) }
        for (file, reason) in copies.sorted(by: { $0.key < $1.key }) {
            guard
                let originals = byBase[FileVariants.base(of: file)] ?? SplitName.of(file).flatMap({ filesBySplit[$0] })
            else { continue }
            let isVersion = reason == .otherVersion
            if !isVersion, FileVariants.exceeds(folder + "/" + file, originals.map { folder + "/" + $0 }) {
                unread[file] = .larger
            } else if !ClassFolders.isMedia(originals[0]), Archive.fileExtension(of: file) == nil,
                comparison.differs(file, from: originals, among: read, mayBeRewritten: isVersion)
            {
                unread[file] = .otherRows
            }
        }
    }

    /// Two words for one split, such as `val` and `valid`, suggest a copy, or a file such as `training_hours.csv`.
    private static func doubts(aboutSynonyms splits: [String]) -> [String] {
        QuorumCore.Split.allCases.map { $0.names.filter(splits.contains) }.filter { $0.count > 1 }.map { names in
            "\(names.joined(separator: " and ")) were read as separate splits; if that is wrong, name the files with "
                + "\(option: .train), \(option: .validation) and \(option: .test)"
        }
    }

    /// Whether the tables of a split are neither shards, nor columns, nor the equal parts of a split's folder.
    private static func mayBeAlternatives(_ files: [String]) -> Bool {
        guard !ClassFolders.isMedia(files[0]), !files.allSatisfy(ClassFolders.mayBeText),
            !ParallelFiles.areParallel(files), LabelFile.pair(in: files) == nil, !FileVariants.areShards(files)
        else { return false }
        if files.contains(where: SplitName.isWholeName) || FileVariants.includeQualifiedName(files) { return true }
        let parents = files.map { $0.split(separator: "/").prefix { SplitName.of(String($0)) == nil }.count + 1 }
        return Set(zip(files, parents).map { $0.split(separator: "/").prefix($1) }).count > 1
    }

    private static func doubt(joining files: [String], as split: String) -> String? {
        guard mayBeAlternatives(files) else { return nil }
        let names = files.prefix(5).joined(separator: ", ") + (files.count > 5 ? " and \(files.count - 5) more" : "")
        let options = "\(option: .train) and \(option: .test)"
        return split == DataLayout.unnamed
            ? "no file is named for a split, so \(names) were joined; if they are splits, name them with \(options)"
            : "\(names) were joined as \(split); if they are alternatives, choose with \(options)"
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
}
