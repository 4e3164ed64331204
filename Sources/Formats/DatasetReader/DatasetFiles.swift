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
        let selection = DatasetCollection.Selection(configuration: configuration, needsOneDataset: true)
        let collection = try collection(
            DatasetDescription(data: path), selection: selection, roles: roles, options: options)
        return try load(collection, roles: roles, references: references, options: options, threads: threads)
    }

    /// Finds the files of a description.
    ///
    /// - Parameter roles: A folder is read as a speech corpus only if that has the columns which they name.
    package static func collection(
        _ description: DatasetDescription, selection: DatasetCollection.Selection, roles: ColumnRoles,
        options: ReadingOptions
    ) throws(DatasetError) -> DatasetCollection {
        try DatasetCollection(description, selection: selection) { folder, split throws(DatasetError) in
            try RawDataset(corpusAt: folder, as: split, roles: roles, options: options)
        }
    }

    /// Loads one dataset of a collection. Every dataset that comes from files is read here.
    ///
    /// - Parameter subset: The index of the subset; nil if the collection must be one dataset.
    package static func load(
        _ collection: DatasetCollection, subset: Int? = nil, roles: ColumnRoles, references: [String],
        options: ReadingOptions, threads: Int
    ) throws(DatasetError) -> Dataset {
        let layout = if let subset { collection.subsets[subset] } else { try collection.onlyLayout() }
        if let failure = layout.failure { throw failure }
        let description = collection.description
        var raw = RawDataset()
        for corpus in layout.corpora { raw.append(corpus) }
        do {
            raw.append(try RawDataset(reading: layout, options: options, threads: threads))
        } catch {
            // The wrong choice of files may be the cause.
            guard description.folder != nil || layout.account.proposal != nil,
                layout.splits.contains(where: { $0.files.count > 1 })
            else { throw error }
            throw DatasetError(
                error.code, error.path,
                "\(error.reason); to read other files, name them with \(option: .train) and \(option: .test)")
        }
        raw.splits = layout.ordered(raw.splits, by: \.name)
        if !layout.mayDivide { raw.account.markAsUsed(layout.files) }
        if raw.splits.count > 1 || !layout.mayDivide {
            try requireNoSplitColumn(roles, description.paths.joined(separator: ", "))
        }
        if roles == ColumnRoles(), references.isEmpty, options.tables.vectorColumn == nil, options.opensPictureFiles,
            let folder = description.folder, let export = try ExportFolder(folder),
            var tasks = Dataset(form: export, splits: raw.splits, threads: threads)
        {
            tasks.account = raw.account.adding(ReadingAccount(of: raw.splits))
            return tasks
        }
        let roles = roles.adapted(toSubset: layout.subset, hasEdits: !layout.edits.isEmpty)
        return try assemble(
            raw, roles: roles, references: references, options, mayDivide: layout.mayDivide, threads: threads)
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
        if let empty = splits.first(where: \.paths.isEmpty) { throw DatasetError.noFiles(in: "", split: empty.split) }
        let collection = try collection(
            DatasetDescription(splits: splits), selection: .init(), roles: roles, options: options)
        return try load(collection, roles: roles, references: references, options: options, threads: threads)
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
