internal import MapReduce
internal import QuorumCore
package import TableIO

/// The items of a reference, such as a benchmark: the text of each of its cells, whatever the columns are called.
package enum ReferenceItems {
    /// A shorter text occurs by chance.
    package static let minWords = 5

    /// The texts of each column. Of a chat these are the prompts. Paths, addresses and codes are null.
    package static func columns(of table: Table) -> [Column] {
        table.columns.filter(\.isUTF8).map { column in
            var texts = UTF8Column()
            column.asText().withCells { cells in
                for row in 0..<column.count { texts.append(item(in: cells[row]) ?? []) }
            }
            let validity = (0..<texts.count).map { !texts.range($0).isEmpty }
            return Column(name: column.name, storage: .utf8(texts), validity: validity)
        }
    }

    private static func item(in cell: UnsafeRawBufferPointer) -> [UInt8]? {
        let text = ChatMessages(anyForm: cell)?.prompts ?? NestedCell(cell)?.text(separator: "\n") ?? Array(cell)
        // Each letter of a script without spaces starts with one of these bytes, and counts as a word.
        let breaks = text.count { $0 <= 0x20 || (0xE0...0xED).contains($0) }
        return breaks >= minWords - 1 ? text : nil
    }

    /// Whether any cell of a row has an item.
    static func hasItem(_ table: Table, row: Int) -> Bool {
        table.columns.contains { column in
            guard case .utf8(let text) = column.storage else { return false }
            return text.withCells { item(in: $0[row]) != nil }
        }
    }
}

extension PartitionedTables {
    /// Rejects a file of the reference that has neither texts to look for nor columns to compare.
    func checkReference(_ roles: ColumnRoles) throws {
        guard hasReference, let shape = shapes.last else { return }
        let unusable = [roles.label, roles.id, roles.split].compactMap { $0?.column }
        let shared = shape.columnNames.filter { splits[0].table[$0] != nil && !unusable.contains($0) }
        let hasTexts = roles.text != nil || roles.schema.hasParts
        let usable = try summary("usable_references") { part -> Set<String> in
            let reference = part.last!
            var files: Set<String> = []
            for row in 0..<reference.rowCount where !files.contains(reference.file(row) ?? "") {
                let isUsable =
                    shared.contains { !reference.table[$0]!.isNull(row) }
                    || hasTexts && ReferenceItems.hasItem(reference.table, row: row)
                if isUsable { files.insert(reference.file(row) ?? "") }
            }
            return files
        }.get()
        let files = shape.files.count > 1 ? shape.files.filter { $0.rows > 0 }.map(\.path) : [""]
        guard let file = files.first(where: { !usable.contains($0) }) else { return }
        let lack: Message =
            hasTexts
            ? "has no text of \(ReferenceItems.minWords) or more words to look for"
            : "the data has no texts to search; name them with \(option: .input)"
        let columns = shape.columnNames.joined(separator: ", ")
        throw DatasetError(
            "unknown_column", file.isEmpty ? shape.displayPath : file,
            "the reference shares no column with the data, and \(lack); its columns are: \(columns)")
    }
}
