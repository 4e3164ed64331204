package import QuorumCore
public import TableIO

/// The data to measure: splits with the same columns, and the votes behind the labels if there are any.
public struct Dataset: Sendable {
    public struct Split: Sendable {
        public let name: String
        /// The source file, or the folder or pattern if there are several.
        public let path: String?
        /// Nil if there are several files; see `files`.
        public let sha256: String?
        public internal(set) var table: Table
        /// The index of each row in its file; nil if the table is the whole file.
        public let fileRows: [Int]?
        /// The source files in order. May be empty if `path` is the only one.
        public let files: [File]
        /// The recording of each row, if no column refers to it.
        public private(set) var recordings: [Recording?]?
        /// The original form of columns that were normalised or renamed, keyed by their name in `table`.
        package private(set) var originals: [String: Column] = [:]
        /// The folder that relative recording paths start from, if it is not that of the file that lists them.
        var audioRoot: String?
        var opensPictureFiles = true
        /// Set if the table holds only some of the split's rows, as in one task of a distributed job.
        package var origins: RowOrigins?
        /// The column that `TableOptions.vectorColumn` names.
        package internal(set) var vectors: VectorColumn?

        public init(
            name: String, path: String? = nil, sha256: String? = nil, table: Table, fileRows: [Int]? = nil,
            files: [File] = [], recordings: [Recording?]? = nil
        ) {
            self.name = name
            self.path = path
            self.sha256 = sha256
            self.table = table
            self.fileRows = fileRows
            self.files = files
            self.recordings = recordings
        }

        public var rowCount: Int { table.rowCount }
        package var columnNames: [String] { table.columns.map(\.name) }

        /// A new split with the given rows, in the given order.
        package func taking(_ rows: [Int], name: String) -> Split {
            var kept = Table(
                columns: table.columns.map { $0.rows(rows) }, derived: table.derived.map { $0.rows(rows) },
                notes: table.notes)
            kept.separator = table.separator
            var taken = Split(
                name: name, path: path, sha256: sha256, table: kept,
                fileRows: rows.map { fileRows?[$0] ?? $0 }, files: files,
                recordings: recordings.map { all in rows.map { all[$0] } })
            taken.audioRoot = audioRoot
            taken.opensPictureFiles = opensPictureFiles
            taken.vectors = vectors
            taken.origins = origins?.taking(rows)
            taken.originals = originals.mapValues { $0.rows(rows) }
            return taken
        }

        /// Replaces columns, keeping their previous form in `originals`.
        package func replacing(_ columns: [String: Column]) -> Split {
            guard !columns.isEmpty else { return self }
            var replaced = Split(
                name: name, path: path, sha256: sha256,
                table: table.replacing(
                    table.columns.map { columns[$0.name] ?? $0 },
                    derived: table.derived.map { columns[$0.name] ?? $0 }),
                fileRows: fileRows, files: files, recordings: recordings)
            replaced.audioRoot = audioRoot
            replaced.opensPictureFiles = opensPictureFiles
            replaced.vectors = vectors
            replaced.origins = origins
            replaced.originals = originals
            for (name, column) in columns {
                replaced.originals[column.name] = replaced.originals.removeValue(forKey: name) ?? table[name]
            }
            return replaced
        }

        /// Replaces the column of the same name and discards its original.
        package func rewriting(_ column: Column) -> Split {
            var split = replacing([column.name: column])
            split.originals[column.name] = nil
            return split
        }

        func with(recordings: [Recording?]) -> Split {
            var split = self
            split.recordings = recordings
            return split
        }

        /// Adds derived columns.
        package func deriving(_ columns: [Column]) -> Split {
            var split = Split(
                name: name, path: path, sha256: sha256,
                table: table.replacing(table.columns, derived: table.derived + columns),
                fileRows: fileRows, files: files, recordings: recordings)
            split.audioRoot = audioRoot
            split.opensPictureFiles = opensPictureFiles
            split.vectors = vectors
            split.origins = origins
            split.originals = originals
            return split
        }

        /// A column as it is in the file, before normalisation.
        package func original(_ name: String) -> Column? { originals[name] ?? table[name] }

        /// The 0-based position of a row in the concatenation of the source files.
        package func position(_ row: Int) -> Int { fileRows?[row] ?? row }

        /// The index of a row among all rows of the split, of which the table may hold only some. It grows with `row`.
        package func ordinal(_ row: Int) -> Int { origins?.ordinals[row] ?? row }

        /// The row with an ordinal, or nil if the table does not hold it.
        package func row(withOrdinal ordinal: Int) -> Int? {
            if let origins { origins.row(withOrdinal: ordinal) } else { ordinal }
        }

        /// The index of a row in the input of the map task that read it. On one machine, this is its `position`.
        package func inputRow(_ row: Int) -> Int { origins?.inputRows[row] ?? position(row) }

        /// The 0-based row in its file.
        package func fileRow(_ row: Int) -> Int { location(row).row }

        /// The file that contains a row, or nil unless the split has several.
        package func file(_ row: Int) -> String? { location(row).file }

        private func location(_ row: Int) -> (file: String?, row: Int) {
            if let origins { return (files.count > 1 ? files[Int(origins.files[row])].path : nil, origins.rows[row]) }
            var row = position(row)
            guard files.count > 1 else { return (nil, row) }
            for file in files {
                if row < file.rows { return (file.path, row) }
                row -= file.rows
            }
            return (nil, row)
        }
    }

    /// One of several files of a split.
    public struct File: Equatable, Codable, Sendable {
        public let path: String
        /// Nil for input that can be read only once, such as a pipe.
        public let sha256: String?
        public let rows: Int
        /// Nil if the rows were supplied by another program.
        package var skipped: [SkippedSummary]?
        /// Where its rows are. Only the process that has read the file knows that.
        package var records: FileRecords?
        /// Whether a description has renamed or added columns, so that the file's records are not the rows.
        package var isEdited = false

        private enum CodingKeys: CodingKey { case path, sha256, rows, skipped }
    }

    /// Answers from several annotators to the same tasks.
    public struct Votes: Sendable {
        /// One row per vote.
        public let table: Table
        /// Column names in `table`.
        public let task: String
        public let worker: String
        public let label: String
        /// A description of where the votes come from, for the report.
        public let origin: String
        /// Whether the labels are transcripts, which agree only if they match in full.
        public let areTranscripts: Bool
        /// The question of a form that they answer.
        package var question: QuestionSettings?
        /// The share of tasks whose votes are missing because people disagreed on them.
        package var contestedShare = 0.0

        public init(
            table: Table, task: String = "task", worker: String = "worker", label: String = "label", origin: String,
            areTranscripts: Bool = false
        ) {
            self.table = table
            self.task = task
            self.worker = worker
            self.label = label
            self.origin = origin
            self.areTranscripts = areTranscripts
        }

        package func replacing(label column: Column) -> Votes {
            Votes(
                table: table.replacing(table.columns.map { $0.name == label ? column : $0 }), task: task,
                worker: worker,
                label: label, origin: origin, areTranscripts: areTranscripts)
        }
    }

    /// The reason that reports give for skipping column-based comparisons when the rows are recordings.
    public static let rowsAreRecordings = "rows are recordings, which leakage.audio and duplicates.audio compare"

    public let splits: [Split]
    public let votes: Votes?
    public let roles: ColumnRoles
    /// Rows that are not measured but must not occur in the splits, such as a model's earlier training data.
    public let reference: Split?
    /// A description of the data, if it does not come from a file.
    public let source: String?
    /// Why the rows' recordings are unavailable, if they exist elsewhere.
    public let recordingsNote: String?
    /// Why rows cannot be compared for equality, for example because the recordings are not included; nil if they can.
    public let comparisonNote: String?
    /// Provenance and labeling metadata columns. Checks do not use them as features or compare them between splits.
    public let bookkeeping: Set<String>
    /// Files in the dataset's folder that were not read.
    public let leftOut: [String]
    /// The assumptions made about files, columns and values, as sentences without a final period. Reports begin with
    /// them.
    public let notes: [String]
    /// What became of the files and their lines.
    package var account = ReadingAccount()
    /// Set if the rows are the tasks of a form.
    package internal(set) var form: Form?
    var votesByQuestion: [String: Table] = [:]
    /// `Votes.contestedShare` for each question.
    package var contestedShare = 0.0
    /// For a project's version, how validation and test were chosen.
    package var testOrigin: TestOrigin?
    /// Whether it is a version from before a model's labels were kept out of validation and test.
    package var toleratesModelLabels = false

    public init(
        splits: [Split], votes: Votes? = nil, roles: ColumnRoles, reference: Split? = nil, source: String? = nil,
        recordingsNote: String? = nil, comparisonNote: String? = nil, bookkeeping: Set<String> = [],
        leftOut: [String] = [], notes: [String] = []
    ) {
        self.splits = splits
        self.votes = votes
        self.roles = roles
        self.reference = reference
        self.source = source
        self.recordingsNote = recordingsNote
        self.comparisonNote = comparisonNote
        self.bookkeeping = bookkeeping
        self.leftOut = leftOut
        self.notes = notes
    }

    /// The columns that determine whether two rows are duplicates.
    ///
    /// This is the text alone if the user specified it or it is the annotation. Otherwise it is every shared column
    /// except IDs, the split, metadata, WebDataset keys and the paths of embedded files, with the input and target in
    /// place of their parts. It is empty if rows refer to recordings by path, since a path says nothing about the content.
    package var comparedColumns: [String] {
        let files = splits.first?.table.columns.filter { $0.name.hasSuffix(".bytes") && $0.hasValues } ?? []
        return comparedColumns(embeddedFiles: Set(files.map(\.name)))
    }

    /// - Parameter embeddedFiles: The columns with the bytes of files, such as images, that Hugging Face `datasets`
    ///   embeds next to their `path`.
    func comparedColumns(embeddedFiles: Set<String>) -> [String] {
        if comparisonNote != nil { return [] }
        if let text = roles.text, text.choice == .given || roles.textIsAnswer { return [text.column] }
        if hasRecordingPaths { return [] }
        let schema = roles.schema
        let withheld = roles.unlabeledSplits.isEmpty ? nil : roles.label?.column
        let excluded = Set([roles.id?.column, roles.split?.column, withheld, "__key__"].compactMap { $0 })
            .union(roles.otherIDs.map(\.column)).union(schema.metadata).union(schema.replaced)
            .union(embeddedFiles.map { $0.dropLast(5) + "path" })
            .subtracting([schema.inputColumn, schema.targetColumn].compactMap { $0 })
        guard let first = splits.first else { return [] }
        return (first.table.derived + first.table.columns).map(\.name).filter { name in
            !excluded.contains(name) && !roles.isProbability(name) && splits.allSatisfy { $0.table[name] != nil }
        }
    }

    /// Whether a column holds the paths of recordings.
    package var hasRecordingPaths: Bool {
        guard let audio = roles.audio?.column else { return false }
        return splits.contains { $0.table[audio]?.isUTF8 == true }
    }
}
