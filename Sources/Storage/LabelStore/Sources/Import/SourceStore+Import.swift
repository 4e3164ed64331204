package import QuorumCore
package import ServiceRecords

extension SourceStore {
    /// Validates imported rows against the database without changing it.
    ///
    /// - Parameter seenItems: The new items from earlier rows. New items from these rows are added.
    /// - Returns: The rows that repeat an item with other values in the column `tools`, which the import would not keep.
    /// - Throws: `.invalid` or `.conflict` with the row and, if known, the field.
    @discardableResult
    package func check(
        _ items: [ImportedItem], into project: Project, _ seenItems: inout SeenItems
    ) async throws(StoreError) -> [Int] {
        let earlier = seenItems.subset(for: items)
        let (seen, rows) = try await read { (db) throws(StoreError) -> (SeenItems, [Int]) in
            var seenItems = earlier
            let validated = try db.validated(items, in: project, &seenItems)
            _ = try db.accounts(of: items.annotators, in: project.id)
            return (seenItems, validated.filter(\.hasOtherTools).map(\.row))
        }
        seenItems.add(seen)
        return rows
    }

    /// Imports rows in one transaction. Existing data is left unchanged, so it is safe to import a file again, or an
    /// extended copy of it.
    ///
    /// New predictions are appended. Each task is decided once, from its answers in order, and tasks that are already
    /// decided stay so.
    ///
    /// - Parameters:
    ///   - actor: nil for the operator on the command line.
    ///   - areNew: Whether `check` found all items new, which saves looking them up. If another import has added one
    ///     since, its unique ID makes this throw.
    /// - Throws: `.invalid` or `.conflict` with the row. In that case, none of the rows are added.
    package func add(
        _ items: [ImportedItem], from file: ImportFile, to project: ProjectID, by actor: UserID?, at: Timestamp,
        areNew: Bool = false
    ) async throws(StoreError) -> ImportCounts {
        try await write { (db) throws(StoreError) in
            // Without the lock, two imports of the same file would both find its rows new.
            if let lock = db.dialect.lockImports { _ = try db.all(lock, project) }
            let project = try db.lockProjectSettings(project)
            try db.requireActive(project.id)
            var seenItems = SeenItems()
            var validated = try db.validated(items, in: project, &seenItems, areNew: areNew)
            var counts = ImportCounts()
            try db.addItems(&validated, from: file, to: project, by: actor, &counts, at: at)
            try db.addPredictions(of: validated, in: project, &counts, at: at)
            for (item, stored) in zip(items, validated) {
                guard let task = stored.task else { continue }
                for parts in item.timings { try db.add(Timing(parts, from: .file), to: task) }
            }
            if counts.predictions > 0 {
                try db.queueCompanionsAwaitingDrafts(in: project.id, at: at) {
                    validated.filter { $0.predictions.contains { $0.prediction.model != Prediction.alignedText } }
                        .compactMap(\.task)
                }
            }
            try db.addGold(of: validated, in: project, &counts, at: at)
            try db.addAnnotations(of: validated, in: project, &counts, at: at)
            if counts.hasNew, let first = items.first, let last = items.last {
                let rows = "rows \(first.row + 1) to \(last.row + 1) of \(file.sha256)"
                db.audit(
                    "rows.imported", "project \(project.id)", detail: "\(rows): \(counts.auditDetail)", by: actor,
                    at: at)
            }
            return counts
        }
    }
}

extension [ImportedItem] {
    /// The annotator of every answer, with its row.
    var annotators: [(name: String, row: Int)] {
        flatMap { item in item.annotations.map { ($0.annotator, item.row) } }
    }
}

extension ImportCounts {
    fileprivate var auditDetail: String {
        "\(items) items, \(predictions) predictions, \(annotations) answers, \(gold) gold"
    }
}
