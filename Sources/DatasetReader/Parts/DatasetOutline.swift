internal import TableIO

/// Everything about a dataset except its rows. The properties mean the same as those of `Dataset`.
package struct DatasetOutline: Codable, Sendable {
    package struct Field: Codable, Sendable {
        package let name: String
        package let type: StorageType
    }

    package struct Split: Codable, Sendable {
        package let name: String
        package var path: String?
        package var sha256: String?
        package var rowCount: Int
        package var files: [Dataset.File]
        package let columns: [Field]
        /// Columns computed from others, which are found by name but are not in `columns`.
        package let derived: [Field]

        init(_ split: Dataset.Split) {
            (name, path, sha256, rowCount, files) = (split.name, split.path, split.sha256, split.rowCount, split.files)
            columns = split.table.columns.map { Field(name: $0.name, type: StorageType($0)) }
            derived = split.table.derived.map { Field(name: $0.name, type: StorageType($0)) }
        }

        package var columnNames: [String] { columns.map(\.name) }
    }

    package var splits: [Split]
    package var reference: Split?
    package let roles: ColumnRoles
    package let comparedColumns: [String]
    package let hasRecordingPaths: Bool
    /// Where the votes come from; nil if there are none.
    package let votesOrigin: String?
    /// The column with the task of each row, if the rows of every split are votes.
    package let voteTaskColumn: String?
    package let source: String?
    package let comparisonNote: String?
    package let bookkeeping: Set<String>
    package var leftOut: [String]
    package var notes: [String]
    /// The columns of each of `tables` by name, because tables can have thousands.
    private let types: [[String: StorageType]]

    package init(_ dataset: Dataset) {
        splits = dataset.splits.map(Split.init)
        reference = dataset.reference.map(Split.init)
        roles = dataset.roles
        comparedColumns = dataset.comparedColumns
        hasRecordingPaths = dataset.hasRecordingPaths
        votesOrigin = dataset.votes?.origin
        voteTaskColumn = dataset.votes.flatMap { votes in
            dataset.splits.allSatisfy { $0.table[votes.task] != nil && $0.table[votes.worker] != nil } ? votes.task : nil
        }
        source = dataset.source
        comparisonNote = dataset.comparisonNote
        bookkeeping = dataset.bookkeeping
        leftOut = dataset.leftOut
        notes = dataset.notes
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
