internal import QuorumCore

extension JSONOutline {
    /// Returns the reader for the object's layout, with notes that explain the choice.
    ///
    /// - Parameter start: the offset of the object.
    func reader(
        at start: Int, _ text: JSONBuffer, _ cursor: inout JSONCursor
    ) throws(JSONError) -> (any JSONRowReader, [TableNote]) {
        switch layout {
        case .row: return (JSONRecordReader(JSONValueIterator(.text, at: start), .objects, text), [])
        case .records(let member):
            let index = try indexName(text)
            let records = JSONRecordReader(
                JSONValueIterator(.array, at: member.position), .objects, text, without: index)
            return (
                records,
                [TableNote(.part, "the rows are the records under '\(member.name)'\(skippedMembers([member]))")]
            )
        case .lists(let members, let column):
            let note = TableNote(
                .part,
                "the rows were read from \(Self.names(members)); column '\(column)' names the source of each"
                    + "\(skippedMembers(members))")
            let (lists, notes) = try JSONListReader.make(members, column: column, text, &cursor)
            return (lists, [note] + notes)
        case .tables(let members): throw Self.severalTables(members)
        case .viewer(let rows):
            let records = JSONRecordReader(
                JSONValueIterator(.array, at: rows.position), .wrapped(Array("row".utf8)), text)
            return (records, [try viewerNote(rows, &cursor)])
        case .split(let names, let rows):
            cursor.position = names
            var columns: [String] = []
            try cursor.forEachElement { (cursor) throws(JSONError) in columns.append(try cursor.readName()) }
            return (JSONRecordReader(JSONValueIterator(.array, at: rows), .arrays(columns), text), [])
        case .columns(let members):
            return (JSONColumnReader(members, text), [Self.note("one column per key")])
        case .rows(let areNamed):
            let records = JSONRecordReader(JSONValueIterator(.object, at: start), .objects, text, hasKeys: areNamed)
            return (records, [Self.note(areNamed ? "rows keyed by name" : "rows keyed by number")])
        case .pairs:
            let records = JSONRecordReader(
                JSONValueIterator(.object, at: start), .scalars(name: "value"), text, hasKeys: true)
            return (records, [Self.note("a row for each key, read as columns 'key' and 'value'")])
        case .nested(let member):
            cursor.position = member.position
            let inner = try JSONOutline(&cursor)
            if case .row = inner.layout {
                return (JSONRecordReader(JSONValueIterator(.text, at: start), .objects, text), [])
            }
            return try inner.reader(at: member.position, text, &cursor)
        }
    }

    private static func note(_ content: Message) -> TableNote { TableNote(.format, "the JSON object holds \(content)") }

    /// A note suffix that lists the members that were not read.
    private func skippedMembers(_ read: [Member]) -> Message {
        let others = members.filter { member in
            member.elements?.count != 0 && !read.contains { $0.position == member.position }
        }
        guard !others.isEmpty else { return "" }
        return "; \(Self.names(others)) \(others.count == 1 ? "was" : "were") left out"
    }

    private static func names(_ members: [Member]) -> String {
        members.prefix(10).map { "'\($0.name)'" }.joined(separator: ", ")
            + (members.count > 10 ? " and \(members.count - 10) more" : "")
    }

    private static func severalTables(_ lists: [Member]) -> JSONError {
        let counts = lists.enumerated().map { index, list in
            let count = list.elements?.count ?? 0
            return "\(list.name) (\(count)\(index > 0 ? "" : count == 1 ? " record" : " records"))"
        }
        return JSONError(
            "the file holds \(lists.count) lists of records: \(counts.joined(separator: ", ")); save the one you mean "
                + "as a file of its own", hasPosition: false)
    }

    /// The viewer returns at most 100 rows, however large the dataset is.
    private func viewerNote(_ rows: Member, _ cursor: inout JSONCursor) throws(JSONError) -> TableNote {
        let message: Message = "the rows are a preview from the Hugging Face dataset viewer"
        guard let total = self["num_rows_total"], total.content == .scalar(Self.number) else {
            return TableNote(.part, message)
        }
        cursor.position = total.position
        guard case .int(let count) = try cursor.readNumber(), count > rows.elements?.count ?? 0 else {
            return TableNote(.part, message)
        }
        return TableNote(
            .part, "\(message), \(rows.elements?.count ?? 0) of \(count); download the dataset to get all of them")
    }
}
