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
    /// Other files that look like data.
    package private(set) var leftOut: [String] = []

    /// Whether cleaning wrote the folder, in which case each file is one split.
    private(set) var isCleaned = false

    /// Extensions of files that may be data even if they are not read.
    private static let dataExtensions: Set<String> = [
        "gz", "tgz", "bz2", "xz", "zst", "lz4", "zip", "7z", "xlsx", "xls", "orc", "avro", "h5", "hdf5", "npy", "npz",
        "pkl", "sqlite", "db",
    ]
    private static let metadataFiles: Set<String> = [
        "config.json", "dataset_info.json", "dataset_infos.json", "dataset_dict.json", "state.json", "manifest.json",
        "package.json",
    ]

    /// Of the same table in several formats, the one that keeps most of its types is read.
    private static let preferredFormats: [DataFile.Format] = [.parquet, .arrow, .jsonl, .csv, .tsv].map { .table($0) }

    package init(_ folder: String) throws(DatasetError) {
        let all = try FolderListing(folder).files
        let recordings = all.filter { Recording.isRecording($0) }
        var manifests: [String] = []
        for file in all where try AudioManifest.isManifest(file, in: folder, haveRecordings: !recordings.isEmpty) {
            manifests.append(file)
        }
        let listed = Set(manifests)
        var tables: [String] = []
        for file in all where !listed.contains(file) {
            if Self.isTable(file), !Self.isCovered(file, by: manifests), !Self.isChangeLog(file) {
                tables.append(file)
            } else if Self.looksLikeData(file) {
                leftOut.append(file)
            }
        }
        let allPlain = all.filter(Self.isPlainTable)
        let plain = Set(allPlain).subtracting(Self.unlabeledCopies(in: allPlain)).sorted()
        if manifests.isEmpty, Set(plain.compactMap(SplitName.of)).count > 1,
            tables.allSatisfy({ SplitName.of($0) == nil })
        {
            (leftOut, tables) = (leftOut + tables, [])
        }
        let duplicates = Set(Self.copies(in: tables) + Self.unlabeledCopies(in: tables))
        leftOut = (leftOut + duplicates).sorted()
        tables.removeAll(where: duplicates.contains)
        try Self.checkFormats(tables, folder)
        let sources = manifests + tables
        data = (sources + (sources.isEmpty ? recordings : Self.unlisted(recordings, in: sources))).sorted()
        if data.isEmpty { data = Self.looseFiles(all, plain: plain) }
        leftOut = Set(leftOut + (recordings.isEmpty ? allPlain : [])).subtracting(data).sorted()
        isCleaned = all.contains("changes.csv") && Self.hasHeaderOfChangeLog(folder + "/changes.csv")
        guard !data.isEmpty else {
            let advice: Message = leftOut.isEmpty ? "" : "; unpack or name \(leftOut.prefix(4).joined(separator: ", "))"
            throw DatasetError(
                "empty", folder,
                "there is no data in it: no CSV, TSV, JSONL, Parquet, Arrow or tar files, no text files named after "
                    + "splits, nor recordings or images"
                    + "\(advice)")
        }
    }

    /// A `.json` file could be anything, so it counts only if its path names a split or a fold.
    private static func isTable(_ file: String) -> Bool {
        DataFile.Format(path: file) != nil
            && (!file.lowercased().hasSuffix(".json") || SplitName.of(file) != nil || Folds.name(in: file) != nil)
    }

    /// Whether a file has no extension of a table, but is named like a split or a fold of one.
    private static func isPlainTable(_ file: String) -> Bool {
        let name = (file.split(separator: "/").last ?? "").lowercased()
        let parts = name.split(separator: ".").map(String.init).filter { $0 != "gz" }
        guard !name.hasPrefix("readme"), !name.hasPrefix("licen") else { return false }
        if ParallelFiles.column(of: file) != nil || CoNLLFile.fileExtensions.contains(parts.last ?? "") {
            return SplitName.of(file) != nil || parts.count > 1
        }
        let isPlain = parts.count > 1 && ["txt", "text", "dat", "data"].contains(parts.last!)
        return isPlain && (SplitWords.first(in: name) != nil || Folds.name(in: name) != nil)
    }

    /// The texts in class folders, or else the pictures or the plain tables.
    private static func looseFiles(_ all: [String], plain: [String]) -> [String] {
        let (texts, pictures) = (ClassFolders.texts(among: all), all.filter(MediaPath.isPicture))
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

    private static func looksLikeData(_ file: String) -> Bool {
        let name = (file.split(separator: "/").last ?? "").lowercased()
        let fileExtension = name.split(separator: ".").last.map(String.init) ?? ""
        return !metadataFiles.contains(name)
            && (DataFile.Format(path: file) != nil || dataExtensions.contains(fileExtension))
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

    private static func stem(_ file: String) -> String { file.lastIndex(of: ".").map { String(file[..<$0]) } ?? file }

    /// Files such as `test.csv` beside `test_with_labels.csv`, and `test_unlabeled.csv` beside `test.csv`.
    private static func unlabeledCopies(in files: [String]) -> [String] {
        func starts(of file: String, before marks: [String]) -> [String] {
            marks.compactMap { file.firstRange(of: $0) }.map { String(file[..<$0.lowerBound]) }
        }
        let stems = Set(files.map(stem))
        let extended = Set(files.flatMap { starts(of: $0, before: ["_with_", "_w_"]) })
        return files.filter { file in
            SplitName.of(file) != nil
                && (extended.contains(stem(file))
                    || starts(of: file, before: ["_masked", "_unlabel", "_no_label", "_without_", "_blind"])
                        .contains(where: stems.contains))
        }
    }

    /// Likely duplicates: compressed copies of other files, copies in another format, and workbooks next to other tables.
    private static func copies(in tables: [String]) -> [String] {
        let names = Set(tables)
        let isWorkbook = { (file: String) in DataFile.Format(path: file) == .table(.excel) }
        let hasOtherTables = tables.contains { !isWorkbook($0) }
        func rank(_ file: String) -> Int { DataFile.Format(path: file).flatMap(preferredFormats.firstIndex) ?? .max }
        let bestRanks = Dictionary(tables.map { (stem($0), rank($0)) }, uniquingKeysWith: min)
        return tables.filter { file in
            names.contains(stem(file)) || hasOtherTables && isWorkbook(file) || rank(file) > bestRanks[stem(file)]!
        }
    }

    private static func checkFormats(_ tables: [String], _ folder: String) throws(DatasetError) {
        guard Set(tables.compactMap { DataFile.Format(path: $0) }).count > 1 else { return }
        throw DatasetError(
            "mixed_formats", folder,
            "it holds files of several formats (\(tables.prefix(4).joined(separator: ", "))…), maybe the same data "
                + "twice; name those to measure with \(option: .train), \(option: .validation) and \(option: .test)")
    }
}
