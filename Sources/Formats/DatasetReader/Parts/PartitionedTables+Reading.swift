internal import MapReduce
internal import QuorumCore
internal import TableIO

extension PartitionedTables {
    /// The outcome of the census, in the form that every task needs.
    private struct Directory: Codable {
        var tables: [JoinedTable] = []
        /// By part.
        let checksums: [UInt64]
        let bytes: Int
        let hasEmptyRows: Bool

        init(_ census: Census, of layout: PartLayout) throws(DatasetError) {
            if let failure = census.failure { throw failure.cause.error }
            checksums = census.tables.values.flatMap(\.parts).sorted { $0.number < $1.number }.map(\.checksum)
            (bytes, hasEmptyRows) = (census.bytes, census.hasEmptyRows)
            for (index, split) in layout.tables.enumerated() {
                tables.append(try JoinedTable(census.tables[index]!, split: split, of: layout))
            }
        }
    }

    /// The raw tables of a distributed job, which are known after one round.
    ///
    /// - Parameter input: The file with this task's part, if the layout does not list it.
    init(_ layout: PartLayout, input: String?, options: ReadingOptions, threads: Int, job: MapReduce.Job) throws {
        func read(_ number: Int, hashesFile: Bool) throws -> PartFile {
            try PartFile(number, of: layout, input: input, options: options, hashesFile: hashesFile, threads: threads)
        }
        let directory = try job.remember("reading.directory") {
            try layout.checkFiles()
            let census = job.parts { number in
                do {
                    return Census(try read(number, hashesFile: true), number: number, of: layout)
                } catch let error as DatasetError where layout.isOneOfSeveral && error.isAboutContent {
                    return Census(error, number: number)
                }
            }
            return try Directory(census.reduce("reading.census") { $0 }.get(), of: layout)
        }
        job.sizeBuckets(forBytes: directory.bytes, rows: directory.tables.reduce(0) { $0 + $1.rowCount })
        let shapes = directory.tables.map(\.shape)
        let parts = job.parts { number -> [Dataset.Split] in
            let part = try read(number, hashesFile: false)
            guard part.checksum == directory.checksums[number] else {
                throw DatasetError(
                    "changed", layout.name(ofPart: number),
                    "its rows or their order differ from the job's first round; leave the files unchanged, or "
                        + "persist the data frame so that it is computed once, and start again")
            }
            var tables = shapes
            let table = layout.locate(number).table
            tables[table] = directory.tables[table].split(of: part, number: number)
            return tables
        }
        self.init(
            shapes: shapes, rowCounts: directory.tables.map(\.rowCount), hasReference: layout.reference != nil,
            mayHaveEmptyRows: directory.hasEmptyRows, parts: parts)
    }
}

extension DatasetError {
    /// Whether the error would recur if the task ran again, even on another machine.
    fileprivate var isAboutContent: Bool {
        let passing: [TableError.Code] = [.missingFile, .unreadable, .unwritable]
        return code != "usage" && !isDiskFull && !passing.map(\.rawValue).contains(code)
    }
}
