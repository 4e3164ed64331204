internal import QuorumCore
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
    ///
    /// - Parameter roles: Once they are known, a shared label or identifier is not enough for splits that both have
    ///   other columns.
    func checkSharedColumns(_ roles: ColumnRoles? = nil) throws(DatasetError) {
        guard let first = splits.first else { return }
        let unusable = Set(roles.map { ([$0.label, $0.id] + $0.otherIDs).compactMap { $0?.column } } ?? [])
        for other in splits.dropFirst() {
            let shared = other.columnNames.filter { first.table[$0] != nil }
            let haveOthers = min(first.columnNames.count, other.columnNames.count) > shared.count
            guard shared.isEmpty || haveOthers && unusable.isSuperset(of: shared) && other.recordings == nil else {
                continue
            }
            func columns(_ split: Dataset.Split) -> String {
                split.columnNames.prefix(8).joined(separator: ", ") + (split.columnNames.count > 8 ? ", …" : "")
            }
            let lacksHeader = [first, other].contains { $0.columnNames.first == "column_1" }
            let exceptions = shared.isEmpty ? "" : " but " + shared.map { "'\($0)'" }.joined(separator: " and ")
            throw DatasetError(
                "no_shared_column", other.displayPath,
                "it shares no column\(exceptions) with \(first.displayPath), so nothing can be compared: "
                    + "\(columns(other)) here, \(columns(first)) there; give both the same header"
                    + (lacksHeader ? ", or use \(option: .noHeader) if neither has one" : ""))
        }
    }
}
