internal import DatasetReader
internal import MapReduce
internal import TableIO

extension PartitionedData {
    /// The profile of each column, by split.
    func profiles() throws -> [[ColumnProfile]] {
        // One machine parses each column once, and keeps its encoding for other checks.
        if let whole = try parts.whole { return whole.profiles }
        let texts = Dictionary(uniqueKeysWithValues: textColumns.map { ($0, RepeatedTexts(of: $0, in: self)) })
            .compactMapValues { $0 }
        try startEarly { try numberSeries(storedNumberKinds).splitters() }
        let columns = try profiledColumns()
        let (numeric, others) = try together(
            { try numericProfiles(columns.flatMap { $0 }) },
            {
                try columns.mapTogether { columns in
                    try columns.mapTogether { $0.numberKind == nil ? try valueProfile($0, texts[$0.name]) : nil }
                }
            })
        return zip(columns, others).map { columns, others in
            zip(columns, others).map { $1 ?? numeric[$0.name]![$0.split]! }
        }
    }

    private func profiledColumns() throws -> [[ProfiledColumn]] {
        let forms = try parts.reduce("profiles.forms") { $0.splits.map { $0.table.columns.map(ColumnForm.init) } }.get()
        return try splits.indices.mapTogether { split in
            try zip(splits[split].columns, forms[split]).mapTogether { field, form in
                let numbers = form.numbers.flatMap { $0.count > 0 ? $0 : nil }
                return ProfiledColumn(
                    name: field.name, split: split, type: field.type, form: form.text,
                    numberKind: try numbers?.kind { try areUnsigned(field.name, in: split) })
            }
        }
    }

    private func areUnsigned(_ name: String, in split: Int) throws -> Bool {
        try parts.reduce("profiles.signed_parts.\(split).\(name)") {
            $0.splits[split].table[name]!.unsignedIntegers == nil ? 1 : 0
        }.get() == 0
    }

    /// The columns that are stored as numbers, with their kind in each split. Mostly, no others hold any.
    private var storedNumberKinds: [String: [SortKeyKind?]] {
        var kinds: [String: [SortKeyKind?]] = [:]
        for (index, split) in splits.enumerated() {
            for field in split.columns where field.type == .int64 || field.type == .float64 {
                kinds[field.name, default: splits.map { _ in nil }][index] = field.type == .int64 ? .integers : .reals
            }
        }
        return kinds
    }

    /// A series for each column, in the order of their names.
    private func numberSeries(_ kinds: [String: [SortKeyKind?]]) -> SortedSeries {
        let columns = kinds.sorted { $0.key < $1.key }
        let name = kinds == storedNumberKinds ? "profiles.numbers" : "profiles.parsed_numbers"
        return SortedSeries(data: self, name: name, count: columns.count, tables: splits.count) { part, series, split in
            let (column, kinds) = columns[series]
            return kinds[split].map { part.splits[split].table[column]!.sortKeys(as: $0)! } ?? []
        }
    }

    /// The profiles of the numeric columns by name and split.
    private func numericProfiles(_ columns: [ProfiledColumn]) throws -> [String: [ColumnProfile?]] {
        let byName = Dictionary(grouping: columns.filter { $0.numberKind != nil }, by: \.name)
        let names = byName.keys.sorted()
        let kinds = names.map { name in
            splits.indices.map { split in byName[name]!.first { $0.split == split }?.numberKind }
        }
        let series = numberSeries(Dictionary(uniqueKeysWithValues: zip(names, kinds)))
        let summaries = try series.summarise { series, range in
            kinds[series].enumerated().map { NumberSummary(range, table: $0, kind: $1 ?? .reals) }
        } then: { (series, range, first: [NumberSummary]) in
            kinds[series].enumerated().map { first[$0].secondPass(over: range.tables[$0], kind: $1 ?? .reals) }
        }
        let profiles = names.indices.map { series in
            let (first, second) = summaries[series]
            return splits.indices.map { split in
                kinds[series][split].map {
                    ColumnProfile(
                        names[series], rows: splits[split].rowCount, numbers: first[split], second[split], kind: $0)
                }
            }
        }
        return Dictionary(uniqueKeysWithValues: zip(names, profiles))
    }

    private func valueProfile(_ column: ProfiledColumn, _ texts: RepeatedTexts?) throws -> ColumnProfile {
        ColumnProfile(
            column.name, rows: splits[column.split].rowCount, values: try valueSummary(column, texts),
            type: column.type, form: column.form)
    }

    private func valueSummary(_ column: ProfiledColumn, _ texts: RepeatedTexts?) throws -> ValueSummary {
        if let texts, !column.form.areDates { return try texts.summary(of: column.split, form: column.form) }
        let (values, table) =
            if column.type == .binary {
                (digestCounts(column), 0)
            } else if hasColumn(column.name) {
                (valueCounts(column.name), column.split)
            } else {
                (valueCounts(column.name, in: [column.split]), 0)
            }
        return try values.reduce("profiles.values.\(column.split).\(column.name)") {
            ValueSummary($0, table: table, type: column.type, form: column.form)
        }.get()
    }

    /// Binary cells can be large and are never shown, so only their hashes are shuffled.
    private func digestCounts(_ column: ProfiledColumn) -> Partitioned<ValueCounts> {
        parts.map { part in
            let cells = part.splits[column.split].table[column.name]!
            var digests = UTF8Column()
            cells.asText().withCells { bytes in
                for row in 0..<cells.count { withUnsafeBytes(of: RowKey(value: bytes[row])) { digests.append($0) } }
            }
            let digested = Column(name: column.name, storage: .binary(digests), validity: cells.validity)
            return ValueCounts(ValueCodes([digested]))
        }.shuffledByValue("profiles.digests.\(column.split).\(column.name)", tables: 1)
    }
}

/// One column of one split.
private struct ProfiledColumn {
    let name: String
    let split: Int
    let type: StorageType
    let form: TextForm
    /// Nil if the column has no numbers, or anything else.
    let numberKind: SortKeyKind?
}

private struct ColumnForm: Mergeable {
    /// Nil if any cell is not a number.
    private(set) var numbers: NumberForm?
    private(set) var text: TextForm

    init(_ column: Column) {
        numbers = NumberForm(column)
        text = TextForm(column)
    }

    mutating func merge(_ other: ColumnForm) {
        if let more = other.numbers { numbers?.merge(more) } else { numbers = nil }
        text.merge(other.text)
    }
}
