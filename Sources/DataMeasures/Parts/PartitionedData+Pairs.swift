internal import DatasetReader
internal import TableIO

/// A row of a finding, and the row that it matches.
struct RowPair {
    let row: RowAddress
    let twin: RowAddress
    /// The columns with the texts that match, or none for those that examples usually show.
    var texts: (row: [String], twin: [String])
}

extension PartitionedData {
    private struct Described: Codable {
        let description: RowDescription
        let texts: [String: String]
    }

    /// Describes pairs for a report: the row as usual, with `in`, `twin_row` and `twin_text`. Both texts show what the
    /// two share. This takes a pass over the data.
    func describe(_ name: String, pairs: [RowPair]) throws -> [[ReportValue.Member]] {
        let columns = Set(pairs.flatMap { $0.texts.row + $0.texts.twin })
        let rows = try lookUp(name, pairs.flatMap { [$0.row, $0.twin] }) { part, table, row in
            var cells = part.input[table: table].table
            if table == part.splits.count {
                let one = Table(columns: cells.columns.map { $0.rows([row]) })
                cells = Table(columns: ReferenceItems.columns(of: one))
            }
            let texts = columns.compactMap { name in
                cells[name]?.text(table == part.splits.count ? 0 : row)
                    .map { (name, String($0.unicodeScalars.prefix(PairExcerpt.maxScalars))) }
            }
            return Described(
                description: RowDescription(part, table: table, row: row),
                texts: Dictionary(uniqueKeysWithValues: texts))
        }
        return pairs.map { pair in
            let (row, twin) = (rows[pair.row]!, rows[pair.twin]!)
            func text(_ row: Described, _ columns: [String]) -> String {
                columns.isEmpty ? row.description.text : columns.compactMap { row.texts[$0] }.joined(separator: "\n")
            }
            let (shown, twinText) = PairExcerpt.excerpts(text(row, pair.texts.row), text(twin, pair.texts.twin))
            return row.description.example.map { $0.name == "text" ? .init(name: "text", value: .text(shown)) : $0 } + [
                .init(name: "in", value: .text(outline.tables[pair.twin.table].name)),
                .init(name: "twin_row", value: twin.description.location),
                .init(name: "twin_text", value: .text(twinText)),
            ]
        }
    }
}
