internal import TableIO

/// The tables of a dataset as they were read, before they are assembled.
struct RawDataset {
    var splits: [Dataset.Split] = []
    var account = ReadingAccount()
    var notes: [String] = []
    /// Those of a speech corpus.
    var speakers: Set<String> = []
    /// For a speech corpus, how to read each split again.
    var listedRows: [ListedRows] = []

    mutating func append(_ other: RawDataset) {
        splits += other.splits
        account = account.adding(other.account)
        notes += other.notes
        speakers.formUnion(other.speakers)
        listedRows += other.listedRows
    }

    /// The speakers of a corpus are its groups, however few they are.
    var isGroupedBySpeaker: Bool { speakers.count > 1 && splits.allSatisfy { $0.table["speaker"] != nil } }

    func completing(_ roles: ColumnRoles) -> ColumnRoles { isGroupedBySpeaker ? roles.groupedBySpeaker : roles }
}

extension ColumnRoles {
    /// The roles with the column `speaker` as the group, unless the user has decided otherwise.
    var groupedBySpeaker: ColumnRoles {
        guard groups.isEmpty, !(specifiedColumns + listedColumns).contains("speaker") else { return self }
        var roles = self
        roles.groups = [ColumnRoles.Role("speaker", .byName)]
        return roles
    }
}

extension RawDataset {
    init(reading layout: DataLayout, options: ReadingOptions, threads: Int) throws(DatasetError) {
        self.init(account: layout.account, notes: layout.notes)
        var options = options
        options.edits.merge(layout.edits) { $1 }
        let haveLabels = ClassFolders.haveLabels(layout.splits.flatMap(\.files))
        for listed in layout.splits {
            func read(_ files: [String]) throws(DatasetError) -> Dataset.Split {
                try Dataset.Split(
                    name: listed.name, files: files, origin: listed.origin, haveLabels: haveLabels, options: options,
                    threads: threads)
            }
            if let pair = LabelFile.pair(in: listed.files), case let labels = try read([pair.labels]),
                let joined = try LabelFile.joining(labels, to: read([pair.features]))
            {
                splits.append(joined)
                account = account.adding(ReadingAccount(of: [labels]))
                notes.append("\(pair.features) and \(pair.labels) were read side by side")
                continue
            }
            let split = try read(listed.files)
            splits.append(split)
            // The assembly accounts for the files that are tables.
            guard split.files.isEmpty else { continue }
            if ParallelFiles.areParallel(listed.files) {
                account.sources += listed.files.map { .init(path: $0, splits: [split.name], rows: split.rowCount) }
                continue
            }
            account.add(exampleFiles: listed.files, of: split.name)
        }
    }
}
