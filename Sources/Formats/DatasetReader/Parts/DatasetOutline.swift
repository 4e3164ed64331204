internal import TableIO

/// Everything about a dataset except its rows. The properties mean the same as those of `Dataset`.
package struct DatasetOutline: Codable, Sendable {
    package struct Field: Codable, Sendable {
        package let name: String
        package let type: StorageType
    }

    package struct Split: Codable, Sendable {
        package let name: String
        package let path: String?
        package let sha256: String?
        package let rowCount: Int
        package let files: [Dataset.File]
        package let columns: [Field]
        /// Columns computed from others, which are found by name but are not in `columns`.
        package let derived: [Field]

        init(_ split: Dataset.Split, rowCount: Int) {
            name = split.name
            path = split.path
            sha256 = split.sha256
            files = split.files
            self.rowCount = rowCount
            columns = split.table.columns.map { Field(name: $0.name, type: StorageType($0)) }
            derived = split.table.derived.map { Field(name: $0.name, type: StorageType($0)) }
        }

        package var columnNames: [String] { columns.map(\.name) }
    }

    package let splits: [Split]
    package let reference: Split?
    package let roles: ColumnRoles
    package let comparedColumns: [String]
    package let hasRecordingPaths: Bool
    /// Whether the rows have recordings, in a column or next to the table.
    package let hasRecordings: Bool
    /// Where the votes come from; nil if there are none.
    package let votesOrigin: String?
    /// The column with the task of each row, if the rows of every split are votes.
    package let voteTaskColumn: String?
    package let source: String?
    package let comparisonNote: String?
    package let bookkeeping: Set<String>
    package let leftOut: [String]
    package let notes: [String]
    package private(set) var account: ReadingAccount
    /// False if a job knows that all cells are as they were read, which saves the pass that would count the others.
    package internal(set) var mayHaveRewrittenCells = true
    /// The columns that `NumericTypeUnifier` converts, with their new types. Nil on one machine, which decides that
    /// when it needs a column.
    package private(set) var commonTypes: [String: StorageType]?
    /// The columns of each of `tables` by name, because tables can have thousands.
    private let types: [[String: StorageType]]

    package init(_ dataset: Dataset) { self.init(dataset, rowCounts: dataset.tables.map(\.rowCount), facts: nil) }

    /// The outline after a change to the columns that keeps all rows and numbers.
    package func applying(_ change: (Dataset) -> Dataset) -> DatasetOutline {
        var changed = DatasetOutline(
            change(Dataset(joining: [], of: self)), rowCounts: tables.map(\.rowCount), facts: nil)
        changed.commonTypes = commonTypes
        changed.account = account
        return changed
    }

    /// The outline of other tables, whose columns need no conversion.
    package init(shapes: Dataset, rowCounts: [Int]) {
        self.init(shapes, rowCounts: rowCounts, facts: nil)
        commonTypes = [:]
    }

    /// - Parameter facts: Needed if `dataset` lacks the rows.
    init(_ dataset: Dataset, rowCounts: [Int], facts: WholeColumnFacts?) {
        splits = zip(dataset.splits, rowCounts).map { Split($0, rowCount: $1) }
        reference = dataset.reference.map { Split($0, rowCount: rowCounts[dataset.splits.count]) }
        commonTypes = facts?.commonTypes
        roles = dataset.roles
        comparedColumns =
            facts.map { dataset.comparedColumns(embeddedFiles: $0.embeddedFiles) } ?? dataset.comparedColumns
        hasRecordingPaths = dataset.hasRecordingPaths
        hasRecordings =
            dataset.splits.contains { $0.recordings != nil }
            || dataset.roles.audio.map { audio in dataset.splits.allSatisfy { $0.table[audio.column] != nil } } ?? false
        votesOrigin = dataset.votes?.origin
        voteTaskColumn = dataset.votes.flatMap { votes in
            dataset.splits.allSatisfy { $0.table[votes.task] != nil && $0.table[votes.worker] != nil }
                ? votes.task : nil
        }
        source = dataset.source
        comparisonNote = dataset.comparisonNote
        bookkeeping = dataset.bookkeeping
        leftOut = dataset.leftOut
        notes = dataset.notes
        account = dataset.account
        types = (splits + [reference].compactMap { $0 }).map { split in
            Dictionary((split.columns + split.derived).map { ($0.name, $0.type) }) { first, _ in first }
        }
    }

    /// The splits, followed by the reference if there is one.
    package var tables: [Split] { splits + [reference].compactMap { $0 } }

    /// The type of a column in one of `tables`, or nil if that has no such column.
    package func type(of column: String, in table: Int) -> StorageType? { types[table][column] }
}

extension Dataset {
    /// The splits, followed by the reference if there is one.
    package var tables: [Split] { splits + [reference].compactMap { $0 } }

    /// One of `tables`.
    package subscript(table index: Int) -> Split { index < splits.count ? splits[index] : reference! }
}
