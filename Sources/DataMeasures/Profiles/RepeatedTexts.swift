internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Summarises a column of texts in a distributed job. Those that occur once are counted in their parts, and not sent.
struct RepeatedTexts {
    private let column: String
    private let parts: Partitioned<MeasuredData>
    private let screening: Screening

    /// Starts to look for the texts that repeat. Fails if the column cannot be screened.
    init?(of column: String, in data: PartitionedData) {
        guard data.splits.indices.allSatisfy({ data.outline.type(of: column, in: $0) == .utf8 }) else { return nil }
        let screening = Screening("profiles.repeats.\(column)", of: data, tables: data.splits.count, scope: .sameTable)
        {
            split in
            let texts = split.table[column]!
            var hashes = Screening.Hashes()
            for (row, hash) in texts.cellHashes.enumerated() where !texts.isNull(row) {
                hashes.add(hash, ordinal: split.ordinal(row))
            }
            return hashes
        }
        guard let screening else { return nil }
        (self.column, parts, self.screening) = (column, data.parts, screening)
    }

    /// - Precondition: The texts are not dates, whose range depends on all of them.
    func summary(of split: Int, form: TextForm) throws -> ValueSummary {
        let (name, marks) = ("profiles.texts.\(split).\(column)", try screening.marks())
        let divided = parts.map { [column] part -> (sent: ValueCounts, withheld: Int) in
            let texts = part.splits[split].table[column]!
            var rows = (0..<texts.count).filter { !texts.isNull($0) }
            let repeated = rows.partition { !marks.contains(part.address(split, row: $0)) }
            let sent = Array(rows.prefix(repeated + ValueSummary.manyValues))
            return (ValueCounts(ValueCodes([texts.rows(sent)])), rows.count - sent.count)
        }
        let withheld = divided.reduce("\(name).withheld") { $0.withheld }
        var summary = try divided.map(\.sent).shuffledByValue(name, tables: 1).reduce("\(name).summary") {
            ValueSummary($0, table: 0, type: .utf8, form: form)
        }.get()
        summary.addUniqueValues(try withheld.get())
        return summary
    }
}
