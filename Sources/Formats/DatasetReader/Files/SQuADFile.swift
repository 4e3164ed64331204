internal import QuorumCore
package import TableIO

/// Reads the layout of SQuAD and MRQA, in which articles hold paragraphs and those hold questions.
package enum SQuADFile {
    private static let note = TableNote(.format, "each question in 'qas' was read as a row, with its context")

    /// One row per question, or the table itself if it has another layout.
    package static func flattened(_ table: Table) -> Table {
        guard table["paragraphs"]?.isNested == true || table["qas"]?.isNested == true else { return table }
        var rows = (0..<table.rowCount).map { row in
            Dictionary(uniqueKeysWithValues: table.columns.map { ($0.name, value(of: $0, at: row)) })
        }
        if table["paragraphs"] != nil { rows = rows.flatMap { children(of: $0, in: "paragraphs") } }
        guard !rows.isEmpty, rows.allSatisfy({ $0["qas"] != nil && $0["context"] != nil }) else { return table }
        rows = rows.flatMap { children(of: $0, in: "qas") }
        let columns = Set(rows.flatMap(\.keys)).sorted().map { name in column(name, rows.map { $0[name] ?? .null }) }
        return Table(columns: columns, notes: table.notes + [note])
    }

    package static func wasFlattened(_ table: Table) -> Bool { table.notes.contains { $0.message == note.message } }

    private static func value(of column: Column, at row: Int) -> JSONTree {
        guard let text = column.text(row) else { return .null }
        return column.isNested ? JSONTree(text) ?? .string(text) : .string(text)
    }

    /// The objects in a row's list, each with the other members of the row.
    private static func children(of row: [String: JSONTree], in key: String) -> [[String: JSONTree]] {
        var parent = row
        guard case .array(let elements) = parent.removeValue(forKey: key) else { return [row] }
        return elements.map { element in
            guard case .object(let members) = element else { return row }
            return parent.merging(members) { _, own in own }
        }
    }

    private static func column(_ name: String, _ values: [JSONTree]) -> Column {
        var isNested = false
        let cells = values.map { value -> String? in
            switch value {
            case .null: return nil
            case .string(let text): return text
            case .array, .object: isNested = true
            case .bool, .number: break
            }
            return value.json
        }
        return Column(name: name, storage: .utf8(UTF8Column(cells.map { $0 ?? "" })), validity: cells.map { $0 != nil })
            .markedNested(isNested)
    }
}
