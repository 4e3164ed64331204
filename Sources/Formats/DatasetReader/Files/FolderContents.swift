internal import Foundation
internal import QuorumCore
internal import TableIO

/// Decides which files in a folder are its data.
///
/// Within each split, audio manifests take precedence over tables, and tables over bare recordings. Plain text files
/// and pictures are the data only if nothing else is.
package struct FolderContents {
    /// The files to read, as sorted relative paths. All tables have the same format.
    package private(set) var data: [String] = []
    /// Every other file, and why it is not read.
    private(set) var unread: [String: UnreadFiles.Reason] = [:]

    /// Whether cleaning wrote the folder, in which case each file is one split.
    private(set) var isCleaned = false

    /// A Common Voice release has these lists beside its splits.
    private static let commonVoiceLists: Set<Substring> = [
        "validated.tsv", "invalidated.tsv", "other.tsv", "reported.tsv", "clip_durations.tsv",
        "validated_sentences.tsv", "unvalidated_sentences.tsv",
    ]

    package init(_ folder: String) throws(DatasetError) {
        let all = try FolderListing(folder).files
        let recordings = all.filter { Recording.isRecording($0) }
        var manifests: [String] = []
        for file in all where try AudioManifest.isManifest(file, in: folder, haveRecordings: !recordings.isEmpty) {
            manifests.append(file)
        }
        let listed = Set(manifests)
        var tables = all.filter { file in
            !listed.contains(file) && Self.isTable(file) && !Self.isCovered(file, by: manifests)
                && !Self.isChangeLog(file)
        }
        var plain = Self.plainTables(among: all, in: folder)
        var known = FileVariants.among(tables).merging(FileVariants.among(plain)) { $1 }
        tables.removeAll { known[$0] != nil }
        plain.removeAll { known[$0] != nil }
        if manifests.isEmpty, Set(SplitName.ofEach(plain).values).count > 1,
            SplitName.ofEach(tables).isEmpty
        {
            tables = []
        }
        // Workbooks beside other tables mostly describe them.
        let isWorkbook = { (file: String) in DataFile.Format(path: file) == .table(.excel) }
        if !tables.allSatisfy(isWorkbook) { tables.removeAll(where: isWorkbook) }
        let ofSplits = tables.filter { SplitName.of($0) != nil }
        if !ofSplits.isEmpty, Set(tables.map(DataFile.Format.init)).count > 1 { tables = ofSplits }
        try Self.checkFormats(tables, folder)
        let sources = manifests + tables
        data = (sources + (sources.isEmpty ? recordings : Self.unlisted(recordings, in: sources))).sorted()
        if data.isEmpty { data = Self.looseFiles(all, plain: plain) }
        if data.isEmpty { data = Self.unnamedTables(among: all, in: folder) }
        // A manifest of all recordings leaves no examples to other tables.
        if manifests.contains(where: { SplitName.of($0) == nil }) {
            for file in all where Self.isTable(file) && SplitName.of(file) == nil { known[file] = .auxiliary }
        }
        unread = Self.reasons(forUnread: all, besides: data, in: folder)
        for (file, reason) in known where unread[file] != nil { unread[file] = reason }
        isCleaned = all.contains("changes.csv") && Self.hasHeaderOfChangeLog(folder + "/changes.csv")
        guard data.isEmpty else { return }
        let candidates = unread.filter(\.value.isData).keys.sorted()
        guard candidates.isEmpty else {
            let names = candidates.prefix(4).joined(separator: ", ") + (candidates.count > 4 ? ", …" : "")
            throw DatasetError(
                "empty", folder,
                "it is unclear how to read its files (\(names)); unpack or convert them, or name those to measure "
                    + "with \(option: .train) and \(option: .test)")
        }
        throw DatasetError(
            "empty", folder,
            "there is no data in it: no CSV, TSV, JSONL, Parquet, Arrow or tar files, no text files named after "
                + "splits, nor recordings or images")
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
            if role == .auxiliary || commonVoiceLists.contains(name(file)) && read.contains(where: isCommonVoice) {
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
            && (!file.lowercased().hasSuffix(".json") || SplitName.of(file) != nil || Folds.name(in: file) != nil)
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

    /// What is read if nothing else is data: all JSON files, or else text files if no two are in one split.
    private static func unnamedTables(among all: [String], in folder: String) -> [String] {
        let candidates = all.filter { FileRole($0, in: folder) == .data }
        let documents = candidates.filter { DataFile.Format(path: $0) != nil }
        guard documents.isEmpty else { return documents }
        let texts = candidates.filter { TableFormat.isPlainText($0) && Archive.fileExtension(of: $0) == nil }
        return Set(texts.map(SplitName.of)).count == texts.count ? texts : []
    }

    /// The texts in class folders, or else the pictures or the plain tables.
    private static func looseFiles(_ all: [String], plain: [String]) -> [String] {
        let texts = ClassFolders.texts(among: all)
        let pictures = all.filter(MediaPath.isPicture)
        // Texts beside as many pictures are their annotations, and a few pictures beside tables are figures.
        if pictures.count * 2 > max(texts.count, 4 * plain.count) { return pictures }
        return texts.isEmpty ? plain : texts
    }

    /// Whether a file is the change log that `CleanPlan` writes.
    private static func isChangeLog(_ file: String) -> Bool { file.split(separator: "/").last == "changes.csv" }

    private static func hasHeaderOfChangeLog(_ path: String) -> Bool {
        (try? FileHandle(forReadingAtPath: path)?.read(upToCount: 64))?.starts(with: "split,row,change,to,".utf8)
            == true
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

    private static func checkFormats(_ tables: [String], _ folder: String) throws(DatasetError) {
        guard Set(tables.compactMap { DataFile.Format(path: $0) }).count > 1 else { return }
        throw DatasetError(
            "mixed_formats", folder,
            "it holds files of several formats (\(tables.prefix(4).joined(separator: ", "))…), maybe the same data "
                + "twice; name those to measure with \(option: .train), \(option: .validation) and \(option: .test)")
    }
}
