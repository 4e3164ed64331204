internal import TableIO

extension PartitionedTables {
    /// The readers' notes. A note common to all splits appears once, without a path.
    var readingNotes: [String] {
        let splits = splits
        var notes: [String] = []
        for split in splits {
            for note in split.table.notes.map(\.message) where !notes.contains(where: { $0.hasSuffix(note) }) {
                let isCommon = splits.allSatisfy { $0.table.notes.contains { $0.message == note } }
                notes.append(isCommon ? note : "\(split.displayPath): \(note)")
            }
        }
        return notes
    }

    /// Rejects splits that share no column, because checks that compare them would pass vacuously.
    func checkSharedColumns() throws(DatasetError) {
        guard let first = splits.first, splits.count > 1 else { return }
        for other in splits.dropFirst() where !other.columnNames.contains(where: { first.table[$0] != nil }) {
            func columns(_ split: Dataset.Split) -> String {
                split.columnNames.prefix(8).joined(separator: ", ") + (split.columnNames.count > 8 ? ", …" : "")
            }
            throw DatasetError(
                "no_shared_column", other.displayPath,
                "it shares no column with \(first.displayPath), so nothing can be compared: \(columns(other)) "
                    + "here, \(columns(first)) there; give both the same header")
        }
    }
}
