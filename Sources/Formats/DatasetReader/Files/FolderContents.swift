internal import Foundation
internal import QuorumCore
internal import TableIO

/// Decides which files in a folder may be its data.
///
/// Within each split, audio manifests take precedence over tables, and tables over bare recordings. Pictures and texts
/// in class folders are the data only if there are no tables.
package struct FolderContents {
    /// The files that are data by their names, as sorted relative paths.
    package private(set) var data: [String] = []
    /// All files that may be tables of the data. Their rows decide which of them are.
    private(set) var candidates: [String] = []
    /// Every file that is not in `data`, and why it is not read.
    private(set) var unread: [String: UnreadFiles.Reason] = [:]
    /// Whether some files of `data` are one example each.
    private(set) var hasExampleFiles = false
    /// Whether cleaning wrote the folder, in which case each file is one split.
    private(set) var isCleaned = false

    /// Up to this many pictures for each table are figures.
    private static let maxFiguresPerTable = 2

    /// - Parameters:
    ///   - skipped: The canonical paths of the files that the user leaves out.
    ///   - joined: The canonical paths of the files that the user joins to others.
    package init(_ folder: String, skipped: Set<String> = [], joined: Set<String> = []) throws(DatasetError) {
        let listed = try FolderListing(folder).files
        var known = Dictionary(
            uniqueKeysWithValues: Self.outputs(among: listed, in: folder).map { ($0, UnreadFiles.Reason.notData) })
        for file in listed where !skipped.isEmpty || !joined.isEmpty {
            let path = ReadingAccount.canonical(folder + "/" + file)
            known[file] = joined.contains(path) ? .joined : skipped.contains(path) ? .skipped : known[file]
        }
        let all = listed.filter { known[$0] == nil }
        let recordings = all.filter { Recording.isRecording($0) }
        var manifests: [String] = []
        for file in all where try AudioManifest.isManifest(file, in: folder, haveRecordings: !recordings.isEmpty) {
            manifests.append(file)
        }
        let isManifest = Set(manifests).contains
        var tables = all.filter { file in
            !isManifest(file) && Self.isTable(file) && !Self.isCovered(file, by: manifests) && !Self.isChangeLog(file)
        }
        // Workbooks beside other tables mostly describe them.
        let isWorkbook = { (file: String) in DataFile.Format(path: file) == .table(.excel) }
        if !tables.allSatisfy(isWorkbook) { tables.removeAll(where: isWorkbook) }
        let sources = manifests + tables
        let plain = Self.plainTables(among: all, in: folder)
        var documents = Self.documents(among: all, in: folder)
        if sources.isEmpty, plain.isEmpty, Self.outweigh(Self.otherTexts(among: all, in: folder), documents, in: folder)
        {
            documents = []
        }
        data = (sources + (sources.isEmpty ? recordings : Self.unlisted(recordings, in: sources))).sorted()
        if data.isEmpty { data = Self.exampleFiles(among: all, tableCount: plain.count + documents.count) }
        hasExampleFiles = data.count > sources.count
        if data.isEmpty {
            data = !plain.isEmpty ? plain : !documents.isEmpty ? documents : Self.otherTexts(among: all, in: folder)
        }
        let examples = tables.filter { FileRole($0, in: folder) == .data } + plain + documents
        candidates = manifests.isEmpty && !examples.isEmpty ? examples.sorted() : data
        // A manifest of all recordings leaves no examples to other tables.
        if manifests.contains(where: { SplitName.of($0) == nil }) {
            for file in all where Self.isTable(file) && SplitName.of(file) == nil { known[file] = .auxiliary }
        }
        unread = Self.reasons(forUnread: listed, besides: hasExampleFiles ? data : candidates, in: folder)
        for (file, reason) in known where unread[file] != nil { unread[file] = reason }
        isCleaned = all.contains(Self.changeLog) && Self.isCleaned(folder)
        if data.isEmpty { throw noData(in: folder) }
    }

    private func noData(in folder: String) -> DatasetError {
        let unclear = unread.filter { $0.value.isData && $0.value != .skipped }.keys.sorted()
        guard unclear.isEmpty else {
            let names = unclear.prefix(4).joined(separator: ", ") + (unclear.count > 4 ? ", …" : "")
            return DatasetError(
                "empty", folder,
                "it is unclear how to read its files (\(names)); unpack or convert them, or name those to measure "
                    + "with \(option: .train) and \(option: .test)")
        }
        return DatasetError(
            "empty", folder,
            "there is no data in it: no \(TableFormat.listedTitles) files, no text files named after "
                + "splits, nor recordings or images")
    }

    /// The files of `data` as one split, each table in only one format.
    ///
    /// - Throws: If the tables have several formats.
    func dataOfOneSplit(in folder: String) throws(DatasetError) -> [String] {
        guard !hasExampleFiles else { return data }
        let copies = ParallelFiles.areParallel(data) ? [:] : FileVariants.copies(in: data)
        let tables = data.filter { copies[$0] == nil }
        guard Set(tables.compactMap { DataFile.Format(path: $0) }).count > 1 else { return tables }
        throw DatasetError(
            "mixed_formats", folder,
            "it holds files of several formats (\(tables.prefix(4).joined(separator: ", "))…), maybe the same data "
                + "twice; name those to measure with \(option: .train), \(option: .validation) and \(option: .test)")
    }

    /// Why each of `files` that is not among `read` is left out. All paths are relative to `folder`.
    static func reasons(
        forUnread files: [String], besides read: [String], in folder: String
    ) -> [String: UnreadFiles.Reason] {
        func name(_ file: String) -> Substring { file.split(separator: "/").last ?? "" }
        let unread = Set(files).subtracting(read)
        // An archive is often kept beside the folder that it was unpacked into.
        lazy var bases = Set(read.map(FileVariants.base) + read.map(ClassFolders.folder))
        lazy var mediaNames = Set(files.filter(MediaPath.isMedia).map { name(FileVariants.base(of: $0)) })
        func reason(_ file: String) -> UnreadFiles.Reason {
            let role = FileRole(file, in: folder)
            guard !MediaPath.isMedia(file) else { return role == .media ? .media : .notData }
            let base = FileVariants.base(of: file)
            if SplitName.of(String(name(file))) == nil, mediaNames.contains(name(base)) { return .annotation }
            guard role != .other else { return .notData }
            if role == .auxiliary || AudioManifest.isShardOfManifest(folder + "/" + file, exists: FilePattern.exists)
                || CommonVoice.listsBesideSplits.contains(String(name(file))) && read.contains(where: isCommonVoice)
            {
                return .auxiliary
            }
            let isReadable = DataFile.Format(path: file) != nil || TableFormat.isPlainText(file)
            let isArchive = Archive.fileExtension(of: file) != nil
            if bases.contains(base), isArchive || !FilePattern.isFolder(folder + "/" + base) { return .otherFormat }
            return isReadable && !isArchive && SplitName.of(file) == nil ? .noSplit : .unsupported
        }
        func isCommonVoice(_ file: String) -> Bool { AudioManifest.namesRecordings(folder + "/" + file) }
        return Dictionary(uniqueKeysWithValues: unread.map { ($0, reason($0)) })
    }

    /// A `.json` file could be anything, so it counts only if its path names a split or a fold.
    private static func isTable(_ file: String) -> Bool {
        DataFile.Format(path: file) != nil
            && (!TableFormat.isJSONDocument(file) || SplitName.of(file) != nil || Folds.name(in: file) != nil)
    }

    /// The files that have no extension of a table, but are named like a split or a fold of one.
    private static func plainTables(among all: [String], in folder: String) -> [String] {
        let others = all.filter { !MediaPath.isMedia($0) && DataFile.Format(path: $0) == nil }
        let parallel = ParallelFiles.candidates(among: others)
        let bySuffix = SplitName.bySuffix(others.filter(TableFormat.isPlainText))
        return others.filter { file in
            let name = String(file.split(separator: "/").last ?? "")
            let fileExtension = TableFormat.extension(of: name)
            guard !["readme", "licen"].contains(where: name.lowercased().hasPrefix) else { return false }
            if parallel.contains(file) || CoNLLFile.fileExtensions.contains(fileExtension) {
                return SplitName.of(file) != nil || !fileExtension.isEmpty
            }
            if bySuffix[file] != nil { return true }
            guard !fileExtension.isEmpty else { return SplitWords.exactly(name) != nil }
            guard SplitWords.first(in: name) != nil || Folds.name(in: name) != nil else { return false }
            return TableFormat.isPlainText(name) || CoNLLFile.isCoNLL(folder + "/" + file)
        }
    }

    /// The JSON files that name no split, and are no annotations of pictures or recordings.
    private static func documents(among all: [String], in folder: String) -> [String] {
        let documents = all.filter {
            DataFile.Format(path: $0) != nil && !isTable($0) && FileRole($0, in: folder) == .data
        }
        guard !documents.isEmpty else { return [] }
        let reasons = reasons(forUnread: documents + all.filter(MediaPath.isMedia), besides: [], in: folder)
        return documents.filter { reasons[$0] != .annotation }
    }

    /// Whether texts are so much larger than the JSON files beside them that those are only metadata.
    private static func outweigh(_ texts: [String], _ documents: [String], in folder: String) -> Bool {
        func size(_ files: [String]) -> Int {
            files.compactMap { FilePattern.size(of: folder + "/" + $0) }.reduce(0, +)
        }
        return !documents.isEmpty && size(texts) > 10 * size(documents)
    }

    /// What is read if nothing else is data: plain text files, or else files of no known format that name a split.
    private static func otherTexts(among all: [String], in folder: String) -> [String] {
        let candidates = all.filter { FileRole($0, in: folder) == .data && Archive.fileExtension(of: $0) == nil }
        let texts = candidates.filter(TableFormat.isPlainText)
        return texts.isEmpty ? candidates.filter { FileEdit.isLines($0) && SplitName.of($0) != nil } : texts
    }

    /// The texts in class folders, or else the pictures.
    private static func exampleFiles(among all: [String], tableCount: Int) -> [String] {
        let texts = ClassFolders.texts(among: all)
        let pictures = all.filter(MediaPath.isPicture)
        // Texts beside as many pictures are their annotations.
        return pictures.count * 2 > texts.count && pictures.count > maxFiguresPerTable * tableCount ? pictures : texts
    }

    // MARK: - What Quorum has written

    private static let changeLog = "changes.csv"

    /// Whether a file is the change log that `CleanPlan` writes.
    private static func isChangeLog(_ file: String) -> Bool { file.split(separator: "/").last == changeLog[...] }

    /// Whether cleaning has written a folder.
    static func isCleaned(_ folder: String) -> Bool { starts(folder + "/" + changeLog, with: "split,row,change,to,") }

    /// The lists of flagged rows, and the files of cleaned copies that lie beside other data.
    static func outputs(among files: [String], in folder: String) -> Set<String> {
        let cleaned = files.filter { $0.contains("/") && isChangeLog($0) }.map(ClassFolders.folder)
            .filter { isCleaned(folder + "/" + $0) }
        let inside = Set(
            cleaned.isEmpty ? [] : files.filter { file in cleaned.contains(ClassFolders.folder(of: file)) })
        let hasOtherData =
            !inside.isEmpty && files.contains { !inside.contains($0) && FileRole($0, in: folder) != .other }
        let flagged = files.filter { file in
            DataFile.Format(path: file) == .table(.csv) && file.split(separator: "/").last!.count { $0 == "." } == 2
                && starts(folder + "/" + file, with: "split,position,file,row,group,")
        }
        return (hasOtherData ? inside : []).union(flagged)
    }

    private static func starts(_ path: String, with header: String) -> Bool {
        FilePattern.size(of: path) != nil
            && (try? FileHandle(forReadingAtPath: path)?.read(upToCount: 64))?.starts(with: header.utf8) == true
    }

    /// Whether a manifest supersedes the table, by covering its split or the whole dataset.
    private static func isCovered(_ table: String, by manifests: [String]) -> Bool {
        let splits = Set(manifests.map { SplitName.of($0) })
        return !manifests.isEmpty
            && (splits.contains(nil) || splits.contains(SplitName.of(table)) || SplitName.of(table) == nil)
    }

    /// The recordings of splits that no source covers. A source covers its own split or, if it has none, its folder.
    private static func unlisted(_ recordings: [String], in sources: [String]) -> [String] {
        SplitName.ofEach(recordings).filter { recording, split in
            !sources.contains { source in
                let folder = source.lastIndex(of: "/").map { source[...$0] } ?? ""
                let sourceSplit = SplitName.of(source)
                return sourceSplit == split || sourceSplit == nil && recording.hasPrefix(folder)
            }
        }.map(\.key)
    }
}
