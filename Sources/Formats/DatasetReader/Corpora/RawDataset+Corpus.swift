internal import TableIO

extension RawDataset {
    /// Returns nil unless the path is a folder with a corpus that has the columns in `roles`.
    ///
    /// - Parameter name: The split of all clips, if the user has chosen one.
    init?(
        corpusAt path: String, as name: String? = nil, roles: ColumnRoles, options: ReadingOptions
    ) throws(DatasetError) {
        guard FilePattern.isFolder(path) else { return nil }
        let folder = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
        guard try !DataLayout.isDeclared(in: folder) else { return nil }
        let files = try FolderListing(folder).files
        guard Self.mayBeCorpus(files, in: folder),
            let corpus = try CorpusListing(folder, files: files, options: options)
        else {
            return nil
        }
        let named = (roles.specifiedColumns + roles.input + roles.target).filter { $0 != "none" }
        guard
            named.allSatisfy({ corpus.table[$0] != nil })
                || !files.contains(where: { DataFile.Format(path: $0) != nil })
        else { return nil }

        let rows = Dictionary(grouping: corpus.splits.indices) { name ?? corpus.splits[$0] ?? DataLayout.unnamed }
        let names = rows.keys.sorted(by: SplitName.precedes)
        self.init()
        splits = names.map { name in
            Dataset.Split(
                name: name, path: folder, table: Table(columns: corpus.table.columns.map { $0.rows(rows[name]!) }))
        }
        let recordings = Set(corpus.splits.indices.compactMap { corpus.table["audio"]?.text($0) })
        let read = files.filter { corpus.files.contains($0) || recordings.contains(folder + "/" + $0) }
        let reasons = FolderContents.reasons(forUnread: files, besides: read, in: folder).map { file, reason in
            (file, Recording.isRecording(file) ? .unlisted : reason)
        }
        account = ReadingAccount(
            sources: [.init(path: folder + "/", fileCount: read.count, splits: names, rows: corpus.table.rowCount)],
            unread: UnreadFiles.list(Dictionary(uniqueKeysWithValues: reasons), in: folder),
            readBytes: read.compactMap { FilePattern.size(of: folder + "/" + $0) }.reduce(0, +),
            doubts: corpus.omissions, rowsAreFiles: true)
        listedRows = names.map { .corpus(folder: folder, split: name == nil ? $0 : nil) }
        notes = ["\(folder) was read as \(corpus.title)"]
        speakers = Set(corpus.splits.indices.compactMap { corpus.table["speaker"]?.text($0) })
    }

    /// A table with a column of recordings is read as any other, which keeps its columns and their types.
    private static func mayBeCorpus(_ files: [String], in folder: String) -> Bool {
        let tables = files.filter { DataFile.Format(path: $0) != nil }
        let isLhotse = tables.contains { $0.contains("cuts") || $0.contains("supervisions") }
        if isLhotse || files.contains(where: { $0.hasSuffix("wav.scp") }) { return true }
        guard files.contains(where: Recording.isRecording), !files.allSatisfy(Recording.isRecording) else {
            return false
        }
        return !tables.contains { file in
            (try? AudioManifest.isManifest(file, in: folder, haveRecordings: true)) == true
                || AudioManifest.namesRecordings(folder + "/" + file)
        }
    }
}
