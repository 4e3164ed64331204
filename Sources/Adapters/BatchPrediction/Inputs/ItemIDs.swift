import Importer
import LabelStore
import QuorumCore

/// The IDs of table rows with a hash of each one's text. An import refuses one ID for two texts, so this is checked
/// before anything is paid for.
struct ItemIDs {
    private var keys: [UInt64: UInt64] = [:]

    /// Reads and validates a whole table.
    ///
    /// - Returns: The number of its rows.
    mutating func add(_ table: ItemTable, at path: String, form: Form) throws -> Int {
        var count = 0
        while let rows = try table.next() {
            try Task.checkCancellation()
            for row in rows {
                guard let subject = InputItem(row, of: table, at: path).map({ distinct($0.showing(form).subject) }),
                    let id = subject.id
                else { continue }
                guard !contradicts(subject) else {
                    throw ImportError(
                        "conflict", path, row: row.row + 1, field: "id",
                        "item \"\(id)\" came before with a different text; give each item a unique ID, or \(option: .ignore, "id")"
                    )
                }
                keys[[id].stableHash] = subject.key
                count += 1
            }
        }
        guard count > 0 else { throw ImportError("empty", path, "there are no rows in it; check the file") }
        return count
    }

    /// Gives a row without an ID one of its own, if an earlier row has the same text in another example.
    ///
    /// The first of those rows keeps the ID that an import derives from the text.
    func distinct(_ subject: PredictionSubject) -> PredictionSubject {
        guard let id = subject.id, id.hasPrefix(ItemReference.derivedPrefix), subject.example != nil,
            contradicts(subject)
        else { return subject }
        var renamed = subject
        renamed.id = "\(id)-\(String(subject.key, radix: 16))"
        return renamed
    }

    func contradicts(_ subject: PredictionSubject) -> Bool {
        subject.id.flatMap { keys[[$0].stableHash] }.map { $0 != subject.key } ?? false
    }
}
