internal import DatasetReader

private let timeColumnNames: Set<String> = [
    "time", "timestamp", "date", "datetime", "created_at", "created", "published", "published_at", "updated_at",
]

extension MeasurementContext {
    /// The column of times that the user named, or else those with a name that says so. All splits have them.
    var timeColumns: [String] {
        outline.splits[trainingSplit].columnNames.filter { name in
            (roles.time.map { $0.column == name } ?? timeColumnNames.contains(name.lowercased()))
                && hasColumn(name)
        }
    }
}
