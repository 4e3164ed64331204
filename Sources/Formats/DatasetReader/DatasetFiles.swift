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
        let layout = try DataLayout.find(path, configuration: configuration)
        let splits = try read(layout.splits, options, threads: threads)
        if splits.count > 1 { try requireNoSplitColumn(roles, path) }
        if roles == ColumnRoles(), references.isEmpty, options.tables.vectorColumn == nil, options.opensPictureFiles,
            let export = try ExportFolder(path), let tasks = Dataset(form: export, splits: splits, threads: threads)
        {
            return tasks
        }
        return try Dataset(
            assembling: splits, reference: try reference(references, options, threads: threads), roles: roles,
            options: options, mayDivide: true, leftOut: layout.leftOut, notes: layout.notes, threads: threads)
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
        var layouts: [DataLayout.Split] = []
        try requireNoSplitColumn(roles, splits.flatMap(\.paths).joined(separator: ", "))
        for (split, paths) in splits {
            let origin = paths.joined(separator: ", ")
            layouts.append(DataLayout.Split(name: split, files: try DataLayout.files(paths), origin: origin))
        }
        return try Dataset(
            assembling: try read(layouts, options, threads: threads),
            reference: try reference(references, options, threads: threads), roles: roles, options: options,
            mayDivide: false, threads: threads)
    }

    /// Reads one table, dropping the trailing empty rows that spreadsheets leave. Throws if no rows remain.
    package static func read(_ path: String, options: ReadingOptions = ReadingOptions()) throws(DatasetError) -> Table {
        let table = try DataFile(path, options: options, threads: 1).table.withoutTrailingEmptyRows
        guard table.rowCount > 0 else { throw DatasetError.noRows(in: path) }
        return table
    }

    private static func read(
        _ splits: [DataLayout.Split], _ options: ReadingOptions, threads: Int
    ) throws(DatasetError) -> [Dataset.Split] {
        let haveLabels = ClassFolders.haveLabels(splits.flatMap(\.files))
        var read: [Dataset.Split] = []
        for split in splits {
            read.append(
                try Dataset.Split(
                    name: split.name, files: split.files, origin: split.origin, haveLabels: haveLabels,
                    options: options,
                    threads: threads))
        }
        return read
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
