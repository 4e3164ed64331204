internal import MapReduce
internal import TableIO

extension PartitionedTables {
    /// Derives the columns of the input and the target, if the examples have parts, and gives them their roles.
    ///
    /// - Returns: A note for the report, if there is anything to say.
    mutating func deriveParts(_ roles: inout ColumnRoles, threads: Int) throws -> String? {
        guard roles.schema.hasParts else { return nil }
        for part in roles.schema.parts where part.reading == .pictures {
            apply(.resolvePicturePaths(column: part.source))
        }
        apply(.addParts(roles.schema), threads: threads)
        let note = try roles.schema.weigh(in: self)
        let schema = roles.schema
        apply(.joinParts(schema))
        func role(_ column: String?) -> ColumnRoles.Role? {
            column.map { ColumnRoles.Role($0, schema.shape == .chat ? .byValues : .byName) }
        }
        roles.answer = role(schema.targetColumn)
        roles.text = schema.hasInputText ? role(schema.inputColumn) : roles.answer
        return note
    }
}

extension Dataset {
    /// The same dataset, read as chats if that is what its texts are.
    package func readingChats(threads: Int) -> Dataset {
        guard let text = roles.text?.column, !roles.textIsAnswer, !splits.isEmpty else { return self }
        var tables = PartitionedTables(whole: splits, hasReference: false)
        var roles = roles
        // Only distributed jobs throw.
        guard try! tables.forms(text).get().form == .chat,
            let found = try! ShapeDetection.outcome(
                [text] + [roles.label?.column].compactMap { $0 }, of: tables, roles: roles)
        else { return self }
        roles.schema = found.schema
        roles.schema.replaced = Set(found.schema.parts.flatMap { [$0.source, $0.column] })
        roles.schema.metadata = Set(tables.sharedColumns).subtracting([text, roles.label?.column ?? text])
        let note = try! tables.deriveParts(&roles, threads: threads)
        return Dataset(
            splits: try! tables.parts.whole!, votes: votes, roles: roles, source: source, bookkeeping: bookkeeping,
            notes: notes + [note].compactMap { $0 })
    }
}
