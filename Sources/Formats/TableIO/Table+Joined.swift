extension Table {
    /// Concatenates tables. Columns are ordered by first appearance.
    ///
    /// A column is null in the rows of tables that lack it. Integers mixed with doubles become doubles, and any other
    /// mix of types becomes text.
    package static func joined(_ tables: [Table]) -> Table {
        guard tables.count > 1 else { return tables.first ?? Table(columns: []) }
        var names: [String] = []
        var known: Set<String> = []
        for column in tables.flatMap(\.columns) where known.insert(column.name).inserted { names.append(column.name) }
        let columns = names.map { name in
            Column.joined(tables.map { $0[name] ?? Column(nulls: $0.rowCount, name: name) })
        }
        return joined(tables, columns: columns)
    }

    /// Columns that have been concatenated already, with the notes and formats of their tables.
    package static func joined(_ tables: [Table], columns: [Column]) -> Table {
        var table = Table(
            columns: columns, notes: tables.flatMap(\.notes).reduce(into: []) { if !$0.contains($1) { $0.append($1) } })
        let separators = Set(tables.map(\.separator))
        table.separator = separators.count == 1 ? separators.first! : nil
        table.classLabels = tables[0].classLabels
        return table
    }
}

extension Column {
    /// Creates an all-null column.
    package init(nulls count: Int, name: String) {
        self.init(
            name: name, storage: .utf8(UTF8Column(bytes: [], offsets: Array(repeating: 0, count: count + 1))),
            validity: Array(repeating: false, count: count))
    }

    /// Concatenates columns, converting them to text if their types differ.
    ///
    /// - Precondition: `columns` is not empty.
    package static func joined(_ columns: [Column]) -> Column {
        let kept = columns.filter { $0.count > 0 }
        guard let first = kept.first ?? columns.first else { preconditionFailure("no columns") }
        let validity =
            kept.contains { !$0.validity.isEmpty }
            ? kept.flatMap { $0.validity.isEmpty ? Array(repeating: true, count: $0.count) : $0.validity } : []
        return Column(name: first.name, storage: joinedStorage(kept), validity: validity)
            .markedNested(columns.contains(where: \.isNested))
            .stored(as: kept.allSatisfy(\.storedTypes.isEmpty) ? [] : kept.flatMap(\.storedTypesAsText))
    }

    /// All-null columns affect the result type only if there are no others.
    private static func joinedStorage(_ columns: [Column]) -> Storage {
        let filled = columns.filter { $0.validity.isEmpty || $0.validity.contains(true) }
        let types = Set((filled.isEmpty ? columns : filled).map(\.storage.fieldType))
        switch types {
        case [.int64]: return .int64(columns.flatMap(\.integers))
        case [.float64], [.float64, .int64]: return .float64(columns.flatMap(\.reals))
        case [.bool]: return .bool(columns.flatMap(\.flags))
        case [.binary]: return .binary(.joined(columns.map { $0.asText() }))
        default: return .utf8(.joined(columns.map { $0.asText() }))
        }
    }

    private var integers: [Int64] {
        guard case .int64(let values) = storage else { return Array(repeating: 0, count: count) }
        return values
    }

    private var reals: [Double] {
        switch storage {
        case .float64(let values): values
        case .int64(let values): values.map(Double.init)
        default: Array(repeating: 0, count: count)
        }
    }

    private var flags: [Bool] {
        guard case .bool(let values) = storage else { return Array(repeating: false, count: count) }
        return values
    }
}

extension UTF8Column {
    fileprivate static func joined(_ columns: [UTF8Column]) -> UTF8Column {
        var bytes = [UInt8]()
        var offsets = CellOffsets()
        bytes.reserveCapacity(columns.reduce(0) { $0 + $1.bytes.count })
        offsets.reserveCapacity(columns.reduce(1) { $0 + $1.count })
        for column in columns {
            offsets.append(count: column.count) { bytes.count + column.bounds[$0 + 1] }
            bytes += column.bytes
        }
        return UTF8Column(bytes: bytes, bounds: offsets)
    }
}
