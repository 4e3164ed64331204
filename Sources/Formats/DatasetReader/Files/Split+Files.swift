internal import QuorumCore
internal import TableIO

extension Dataset.Split {
    /// Reads and concatenates the files of a split.
    ///
    /// - Parameters:
    ///   - origin: the path to display for the split.
    ///   - haveLabels: whether files that are one example each are labeled by their folders.
    ///   - mayDiffer: whether the files may have different columns, as several benchmarks do.
    /// - Throws: if a file cannot be read, or there are no rows.
    package init(
        name: String, files paths: [String], origin: String, haveLabels: Bool, mayDiffer: Bool = false,
        options: ReadingOptions, threads: Int
    ) throws(DatasetError) {
        guard !paths.isEmpty else { throw DatasetError.noFiles(in: origin, split: name) }
        let encoding = options.tables.encoding
        let partners = JoinPartners()
        if ParallelFiles.areParallel(paths) {
            let table = try ParallelFiles.table(paths, encoding: encoding)
            let edited = try options.edits[paths[0]]?.applied(
                to: table, from: paths[0], options: options, partners: partners)
            self.init(name: name, path: origin, table: edited ?? table)
            return
        }
        if let table = try ClassFolders.table(paths, haveLabels: haveLabels, encoding: encoding) {
            self.init(name: name, path: origin, table: table)
            return
        }
        var shards = Shards(paths)
        for path in paths {
            let (file, digest) = try DataFile.read(path, options: options, threads: threads, partners: partners)
            if let first = shards.outlines.first, !mayDiffer {
                if !file.mayOmitColumns {
                    try Self.check((file.table.nameSet, path), like: (first.nameSet, paths[0]))
                }
                try Self.checkClasses((file.table, path), like: (first, paths[0]))
            }
            guard shards.rowCount + file.table.rowCount < Int(Int32.max) else {
                throw DatasetError(
                    "too_large", path,
                    "with this file, the split has more than 2,147,483,646 rows; measure the data in parts")
            }
            shards.append(file, sha256: digest, isEdited: options.edits[path] != nil)
        }
        guard shards.rowCount > 0 else { throw DatasetError.noRows(in: origin) }
        self.init(
            name: name, path: paths.count == 1 ? paths[0] : origin,
            sha256: paths.count == 1 ? shards.files[0].sha256 : nil, table: shards.takeTable(), files: shards.files,
            recordings: shards.recordings)
    }

    /// Requires two files to mean the same classes by their numbers.
    static func checkClasses(_ file: (table: Table, path: String), like first: (table: Table, path: String))
        throws(DatasetError)
    {
        guard let expected = first.table.classLabels, let found = file.table.classLabels?.conflict(with: expected)
        else { return }
        throw DatasetError(
            "bad_label", file.path,
            "\(found.number) in column '\(found.column)' means '\(found.own)' here, but '\(found.other)' in \(first.path), "
                + "so a model would be scored against the wrong classes; give both files the same ClassLabel")
    }

    /// Requires two files of a split to have the same columns.
    static func check(
        _ file: (columns: Set<String>, path: String), like first: (columns: Set<String>, path: String)
    ) throws(DatasetError) {
        let columns = file.columns
        let expected = first.columns
        if let missing = expected.subtracting(columns).sorted().first {
            throw DatasetError(
                "unknown_column", file.path,
                "there is no column '\(missing)', which \(first.path) has; measure them separately")
        }
        if let extra = columns.subtracting(expected).sorted().first {
            throw DatasetError(
                "unknown_column", file.path,
                "there is a column '\(extra)', which \(first.path) lacks; measure them separately")
        }
    }
}

extension DataFile {
    /// Whether the file may have other columns than the rest of its split, as in JSON, where keys may be omitted.
    var mayOmitColumns: Bool { Self.mayOmitColumns(path) }

    static func mayOmitColumns(_ path: String) -> Bool {
        Format(path: path).map { $0 == .table(.jsonl) || $0 == .webDataset } ?? true
    }
}

extension Table {
    fileprivate var nameSet: Set<String> { Set(columns.map(\.name)) }
}

/// The files of a split that have been read so far.
private struct Shards {
    /// Their tables, without rows if there are several.
    private(set) var outlines: [Table] = []
    private(set) var files: [Dataset.File] = []
    private(set) var recordings: [Recording?]?
    private(set) var rowCount = 0
    private var rows = GrowingTable()
    private let paths: [String]
    /// The bytes up to the end of each file.
    private let ends: [Int]

    init(_ paths: [String]) {
        self.paths = paths
        ends = paths.reduce(into: []) { $0.append(($0.last ?? 1) + (FilePattern.size(of: $1) ?? 0)) }
    }

    mutating func append(_ file: DataFile, sha256: String?, isEdited: Bool) {
        if file.recordings != nil, recordings == nil { recordings = Array(repeating: nil, count: rowCount) }
        recordings? += file.recordings ?? Array(repeating: nil, count: file.table.rowCount)
        rowCount += file.table.rowCount
        files.append(
            Dataset.File(
                path: file.path, sha256: sha256, rows: file.table.rowCount,
                skipped: SkippedSummary.all(of: file.table.lines.skipped), records: FileRecords(file.table),
                isEdited: isEdited))
        guard paths.count > 1 else { return outlines.append(file.table) }
        outlines.append(Table.joined([file.table], columns: file.table.columns.map { $0.rows([]) }))
        // Files differ in size and in compression, so the higher estimate is the safer one.
        let shareOfBytes = Double(ends[files.count - 1]) / Double(ends[ends.count - 1])
        rows.append(file.table.columns, progress: max(shareOfBytes, Double(files.count) / Double(paths.count)))
    }

    mutating func takeTable() -> Table {
        guard paths.count > 1 else { return outlines[0] }
        let columns = rows.takeColumns()
        guard !Partitions.keys(of: paths, isColumn: Set(columns.map(\.name)).contains).isEmpty else {
            return Table.joined(outlines, columns: columns)
        }
        let partitions = Table.joined(files.map { Table(columns: Partitions($0.path).columns(rowCount: $0.rows)) })
        let first = outlines[0].nameSet.count
        return Table.joined(outlines, columns: columns[..<first] + partitions.columns + columns[first...])
    }
}
