internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO

extension PartitionedData {
    private static let maxQuotedCells = 6

    /// Describes the first of some rows of a split, each with its twin in the split `other`.
    ///
    /// An excerpt shows only a table's first cells, so the only cell that differs is put before them.
    func examples(_ name: String, of twins: [Twin], in split: Int, other: Int, _ space: TwinSpace) throws
        -> [ReportValue]
    {
        let shown = twins.prefix(settings.exampleLimit)
        // An excerpt would show the text alone, even if the columns beside it make the twin.
        let quoted = roles.text == nil ? [] : Array(space.columnNames.prefix(Self.maxQuotedCells))
        let pairs = shown.map {
            RowPair(
                row: RowAddress(table: split, ordinal: $0.row), twin: RowAddress(table: other, ordinal: $0.twinRow),
                texts: (quoted, quoted))
        }
        let columns = shown.map { $0.editedColumn.map { space.columnNames[$0] } }
        let edited = Set(columns.compactMap(\.self))
        let (examples, cells) = try together {
            try describe(name, pairs: pairs)
        } _: {
            try lookUp("\(name).cells", edited.isEmpty ? [] : pairs.flatMap { [$0.row, $0.twin] }) { part, table, row in
                Dictionary(
                    uniqueKeysWithValues: edited.map { ($0, Excerpt.of(part.splits[table].table[$0]!.text(row) ?? "")) }
                )
            }
        }
        return examples.indices.map { index in
            let members = examples[index].map { member -> ReportValue.Member in
                let row = ["text": pairs[index].row, "twin_text": pairs[index].twin][member.name]
                guard let row, let column = columns[index], let text = member.value.stringValue else { return member }
                return .init(name: member.name, value: .text("\(column): \(cells[row]![column]!) | \(text)"))
            }
            return ReportValue(members, adding: ["closeness": .number(shown[index].closeness)])
        }
    }

    /// Counts the rows outside the search's guarantee, such as `3 of 200 test rows`. Returns nil if there are none.
    func uncoveredRows(_ counts: [(split: Int, rows: Int, total: Int)]) -> Message? {
        let phrases = counts.filter { $0.rows > 0 }.map { split, rows, total in
            splits.count > 1
                ? Message("\(count: rows) of \(count: total) \(splits[split].name) rows")
                : Message("\(count: rows) of \(count: total) rows")
        }
        return phrases.isEmpty ? nil : Message(series: phrases)
    }
}
