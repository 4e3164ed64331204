internal import QuorumCore
package import TableIO

/// Loads datasets from files.
public enum DatasetFiles {
    /// Loads a file, a folder with splits, or a glob pattern.
    ///
    /// If the files do not define splits, a split column divides the rows.
    ///
    /// - Parameters:
    ///   - roles: the columns the user specified. The rest are detected.
    ///   - reference: a file whose texts must not occur in the data, and whose columns are compared with the data's.
    ///   - configuration: a configuration in the folder's README.md; nil for the only or default one.
    ///   - threads: the maximum number of threads for reading.
    public static func load(
        _ path: String, roles: ColumnRoles = ColumnRoles(), reference: String? = nil, configuration: String? = nil,
        options: ReadingOptions = ReadingOptions(), threads: Int = 1
    ) throws(DatasetError) -> Dataset {
        try load(
            path, roles: roles, references: [reference].compactMap { $0 }, configuration: configuration,
            options: options, threads: threads)
    }

    /// Loads a dataset with any number of references, such as benchmarks. They may have different columns.
    public static func load(
        _ path: String, roles: ColumnRoles = ColumnRoles(), references: [String], configuration: String? = nil,
        options: ReadingOptions = ReadingOptions(), threads: Int = 1
    ) throws(DatasetError) -> Dataset {
        try load(
            path, roles: roles, references: references, configuration: configuration, options: options, corpora: nil,
            threads: threads)
    }

    /// - Parameter corpora: The reader for speech corpora whose files are not tables.
    package static func load(
        _ path: String, roles: ColumnRoles, references: [String], configuration: String?, options: ReadingOptions,
        corpora: CorpusListing.Reader?, threads: Int
    ) throws(DatasetError) -> Dataset {
        let raw: RawDataset
        if configuration == nil,
            let corpus = try RawDataset(corpusAt: path, roles: roles, options: options, reader: corpora)
        {
            raw = corpus
        } else {
            let layout = try DataLayout.find(path, configuration: configuration)
            do {
                raw = try RawDataset(reading: layout, options: options, threads: threads)
            } catch {
                // The wrong choice of files may be the cause.
                guard FilePattern.isFolder(path), layout.splits.contains(where: { $0.files.count > 1 }) else {
                    throw error
                }
                throw DatasetError(
                    error.code, error.path,
                    "\(error.reason); to read other files, name them with \(option: .train) and \(option: .test)")
            }
        }
        if raw.splits.count > 1 { try requireNoSplitColumn(roles, path) }
        if roles == ColumnRoles(), references.isEmpty, options.tables.vectorColumn == nil, options.opensPictureFiles,
            let export = try ExportFolder(path), var tasks = Dataset(form: export, splits: raw.splits, threads: threads)
        {
            tasks.account = raw.account.adding(ReadingAccount(of: raw.splits))
            return tasks
        }
        return try assemble(raw, roles: roles, references: references, options, mayDivide: true, threads: threads)
    }

    /// Loads explicitly listed splits.
    ///
    /// - Parameters:
    ///   - splits: the files, glob patterns or folders of each split.
    ///   - threads: the maximum number of threads for reading.
    public static func load(
        _ splits: [(split: String, paths: [String])], roles: ColumnRoles = ColumnRoles(), reference: String? = nil,
        options: ReadingOptions = ReadingOptions(), threads: Int = 1
    ) throws(DatasetError) -> Dataset {
        try load(splits, roles: roles, references: [reference].compactMap { $0 }, options: options, threads: threads)
    }

    /// Loads explicitly listed splits with any number of references.
    public static func load(
        _ splits: [(split: String, paths: [String])], roles: ColumnRoles = ColumnRoles(), references: [String],
        options: ReadingOptions = ReadingOptions(), threads: Int = 1
    ) throws(DatasetError) -> Dataset {
        try load(splits, roles: roles, references: references, options: options, corpora: nil, threads: threads)
    }

    package static func load(
        _ splits: [(split: String, paths: [String])], roles: ColumnRoles, references: [String], options: ReadingOptions,
        corpora: CorpusListing.Reader?, threads: Int
    ) throws(DatasetError) -> Dataset {
        try requireNoSplitColumn(roles, splits.flatMap(\.paths).joined(separator: ", "))
        var raw = RawDataset()
        var layout = DataLayout(splits: [])
        for (name, paths) in splits {
            if paths.count == 1,
                let corpus = try RawDataset(
                    corpusAt: paths[0], as: name, roles: roles, options: options, reader: corpora)
            {
                raw.append(corpus)
            } else {
                let listed = try DataLayout.listing(paths, as: name)
                layout.splits += listed.splits
                layout.account = layout.account.adding(listed.account)
            }
        }
        raw.append(try RawDataset(reading: layout, options: options, threads: threads))
        let order = splits.map(\.split)
        raw.splits.sort { order.firstIndex(of: $0.name)! < order.firstIndex(of: $1.name)! }
        raw.account.markAsUsed(raw.splits.flatMap(\.files).map(\.path))
        return try assemble(raw, roles: roles, references: references, options, mayDivide: false, threads: threads)
    }

    /// Reads one table, dropping the trailing empty rows that spreadsheets leave. Throws if no rows remain.
    package static func read(_ path: String, options: ReadingOptions = ReadingOptions()) throws(DatasetError) -> Table {
        let table = try DataFile(path, options: options, threads: 1).table.withoutTrailingEmptyRows
        guard table.rowCount > 0 else { throw DatasetError.noRows(in: path) }
        return table
    }

    private static func assemble(
        _ raw: RawDataset, roles: ColumnRoles, references: [String], _ options: ReadingOptions, mayDivide: Bool,
        threads: Int
    ) throws(DatasetError) -> Dataset {
        let reference = try reference(references, options, threads: threads)
        var account = raw.account
        account.markAsUsed(reference?.files.map(\.path) ?? [])
        return try Dataset(
            assembling: raw.splits, reference: reference, roles: raw.completing(roles), options: options,
            mayDivide: mayDivide, account: account, notes: raw.notes, threads: threads)
    }

    private static func reference(
        _ paths: [String], _ options: ReadingOptions, threads: Int
    ) throws(DatasetError) -> Dataset.Split? {
        guard !paths.isEmpty else { return nil }
        return try Dataset.Split(
            name: "reference", files: try DataLayout.files(paths), origin: paths.joined(separator: ", "),
            haveLabels: false, mayDiffer: true, options: options,
            threads: threads)
    }

    static func requireNoSplitColumn(_ roles: ColumnRoles, _ path: String) throws(DatasetError) {
        guard let column = roles.split, column.choice == .given else { return }
        throw DatasetError(
            "usage", path,
            "the files already define the splits; leave \(option: .split, column.column) out, or name one file")
    }
}

extension Table {
    fileprivate var withoutTrailingEmptyRows: Table {
        let count = (0..<rowCount).last { !isEmpty(row: $0) }.map { $0 + 1 } ?? 0
        guard count < rowCount else { return self }
        let rows = Array(0..<count)
        return Table(columns: columns.map { $0.rows(rows) }, notes: notes, lines: lines)
    }
}
