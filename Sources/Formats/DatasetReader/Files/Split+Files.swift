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
        if ParallelFiles.areParallel(paths) {
            self.init(name: name, path: origin, table: try ParallelFiles.table(paths, encoding: encoding))
            return
        }
        if let table = try ClassFolders.table(paths, haveLabels: haveLabels, encoding: encoding) {
            self.init(name: name, path: origin, table: table)
            return
        }
        var files: [DataFile] = []
        var summaries: [Dataset.File] = []
        var rows = 0
        for path in paths {
            let (file, digest) = try DataFile.read(path, options: options, threads: threads)
            if let first = files.first, !file.mayOmitColumns, !mayDiffer {
                try Self.check(file.header, like: first.header)
            }
            if let first = files.first, !mayDiffer {
                try Self.checkClasses((file.table, path), like: (first.table, first.path))
            }
            rows += file.table.rowCount
            guard rows < Int(Int32.max) else {
                throw DatasetError(
                    "too_large", path,
                    "with this file, the split has more than 2,147,483,646 rows; measure the data in parts")
            }
            files.append(file)
            summaries.append(Dataset.File(path: path, sha256: digest, rows: file.table.rowCount))
        }
        guard rows > 0 else { throw DatasetError.noRows(in: origin) }
        let recordings =
            files.contains { $0.recordings != nil }
            ? files.flatMap { $0.recordings ?? Array(repeating: nil, count: $0.table.rowCount) } : nil
        self.init(
            name: name, path: files.count == 1 ? paths[0] : origin,
            sha256: files.count == 1 ? summaries[0].sha256 : nil,
            table: Table.joined(Partitions.added(to: files.map(\.table), paths: paths)), files: summaries,
            recordings: recordings)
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
        let (columns, expected) = (file.columns, first.columns)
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
    var mayOmitColumns: Bool { Format(path: path).map { $0 == .table(.jsonl) || $0 == .webDataset } ?? true }

    fileprivate var header: (columns: Set<String>, path: String) { (Set(table.columns.map(\.name)), path) }
}
