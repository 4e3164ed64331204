internal import MapReduce
package import QuorumCore
package import TableIO

extension Dataset {
    /// The tasks of a form. It has no label, since each question has its own; see `facet(asking:)`.
    ///
    /// - Parameters:
    ///   - splits: They have a column for each field, except that a main recording is in `recordings`.
    ///   - folder: What the paths in fields are relative to, or nil if the files cannot be opened.
    ///   - votes: The answers to each question.
    package init(
        form: Form, splits: [Split], folder: String?, votes: [String: Table] = [:], source: String? = nil,
        recordingsNote: String? = nil, threads: Int = 1
    ) {
        var splits = splits
        for index in splits.indices {
            splits[index].audioRoot = folder
            splits[index].opensPictureFiles = folder != nil
        }
        var roles = ColumnRoles(id: ColumnRoles.Role("id"), groups: [ColumnRoles.Role("group")])
        var note: String?
        if let first = splits.first {
            roles.schema = ExampleSchema(form, in: splits)
            roles.schema.metadata = Set(first.columnNames).subtracting(roles.schema.replaced)
            var tables = PartitionedTables(whole: splits, hasReference: false)
            // Only distributed jobs throw.
            note = try! tables.deriveParts(&roles, threads: threads)
            splits = try! tables.parts.whole!
            // A text that recurs with other files would otherwise outweigh them, and make its tasks near duplicates.
            if roles.schema.joinedInput.allSatisfy(\.isBackground) {
                for (index, part) in roles.schema.input.enumerated() where part.role != .picture {
                    roles.schema.input[index].isBackground = false
                }
            }
        }
        self.init(
            splits: splits, roles: roles, source: source, recordingsNote: recordingsNote,
            comparisonNote: roles.schema.hasParts ? nil : Self.rowsAreRecordings, bookkeeping: roles.schema.metadata,
            notes: ["the labels of the form are checked by question"] + [note].compactMap { $0 })
        self.form = form
        votesByQuestion = votes
    }

    /// Returns nil unless the export holds a whole form, and the splits have its columns.
    init?(form export: ExportFolder, splits: [Split], threads: Int) {
        guard let form = export.form else { return nil }
        let fields = form.fields.dropFirst(form.medium == .audio ? 1 : 0)
        for table in splits.map(\.table) {
            let names = ["id", "group"] + fields.map { $0.column(in: table) } + form.questions.map(\.name)
            guard names.allSatisfy({ table[$0] != nil }) else { return nil }
        }
        let splits = splits.map { split -> Split in
            guard form.medium == .audio, split.recordings == nil else { return split }
            let embedded = split.table[form.fields[0].name + ".bytes"]?.asText()
            return split.with(
                recordings: (0..<split.rowCount).map { row -> Recording? in
                    if let embedded { return .bytes(Array(embedded.cell(row))) }
                    let folder = export.format == "csv" ? export.folder + "/" : split.manifestFolder(ofRow: row)
                    return split.table["file_name"]?.text(row).map { .file(folder + $0) }
                })
        }
        self.init(form: form, splits: splits, folder: export.folder, threads: threads)
    }
}
