/// A column of an export. Writers, the dataset card and the Croissant file all work from this one declaration.
///
/// This is a class because writers visit each column for each row, and each copy of a struct would retain its members.
final class ExportColumn: Sendable {
    let name: String
    let type: ColumnType
    /// A phrase for the dataset card, in Markdown.
    let meaning: String
    private let read: @Sendable (ExportRecord) -> ColumnValue

    init(
        _ name: String, _ type: ColumnType, _ meaning: String, value: @escaping @Sendable (ExportRecord) -> ColumnValue
    ) {
        self.name = name
        self.type = type
        self.meaning = meaning
        read = value
    }

    var field: ColumnField { ColumnField(name, type) }

    func value(of record: ExportRecord) -> ColumnValue { read(record) }

    func renamed(_ name: String) -> ExportColumn { ExportColumn(name, type, meaning, value: read) }
}

extension [ExportColumn] {
    /// Appends columns, adding `_2`, `_3` and so on to names that are taken.
    ///
    /// Names are compared case-insensitively, as DuckDB and Spark compare them.
    func appending(_ columns: [ExportColumn]) -> [ExportColumn] {
        var taken = Set(map { $0.name.lowercased() })
        let wanted = Set(columns.map { $0.name.lowercased() })
        var result = self
        for column in columns {
            let key = column.name.lowercased()
            if taken.insert(key).inserted {
                result.append(column)
                continue
            }
            var suffix = 2
            while wanted.contains("\(key)_\(suffix)") || !taken.insert("\(key)_\(suffix)").inserted { suffix += 1 }
            result.append(column.renamed("\(column.name)_\(suffix)"))
        }
        return result
    }
}
