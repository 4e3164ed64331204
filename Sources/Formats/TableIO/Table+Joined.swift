internal import Dispatch
internal import Synchronization

extension Table {
    /// Concatenates tables. Columns are ordered by first appearance.
    ///
    /// A column is null in the rows of tables that lack it. Integers mixed with doubles become doubles, and any other
    /// mix of types becomes text.
    ///
    /// - Parameter threads: the number of threads that copy text.
    package static func joined(_ tables: [Table], threads: Int = 1) -> Table {
        guard tables.count > 1 else { return tables.first ?? Table(columns: []) }
        var names: [String] = []
        var known: Set<String> = []
        for column in tables.flatMap(\.columns) where known.insert(column.name).inserted { names.append(column.name) }
        var table = Table(
            columns: names.map { name in
                Column.joined(tables.map { $0[name] ?? Column(nulls: $0.rowCount, name: name) }, threads: threads)
            }, notes: tables.flatMap(\.notes).reduce(into: []) { if !$0.contains($1) { $0.append($1) } })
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
    package static func joined(_ columns: [Column], threads: Int = 1) -> Column {
        let kept = columns.filter { $0.count > 0 }
        guard let first = kept.first ?? columns.first else { preconditionFailure("no columns") }
        let validity =
            kept.contains { !$0.validity.isEmpty }
            ? kept.flatMap { $0.validity.isEmpty ? Array(repeating: true, count: $0.count) : $0.validity } : []
        return Column(name: first.name, storage: joinedStorage(kept, threads), validity: validity)
            .markedNested(columns.contains(where: \.isNested))
    }

    /// All-null columns affect the result type only if there are no others.
    private static func joinedStorage(_ columns: [Column], _ threads: Int) -> Storage {
        let filled = columns.filter { $0.validity.isEmpty || $0.validity.contains(true) }
        let types = Set((filled.isEmpty ? columns : filled).map(\.storage.fieldType))
        switch types {
        case [.int64]: return .int64(columns.flatMap(\.integers))
        case [.float64], [.float64, .int64]: return .float64(columns.flatMap(\.reals))
        case [.bool]: return .bool(columns.flatMap(\.flags))
        case [.binary]: return .binary(.joined(columns.map { $0.asText() }, threads: threads))
        default: return .utf8(.joined(columns.map { $0.asText() }, threads: threads))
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
    /// Concatenates columns in parallel. Each is copied to its own range of the result, so no lock is needed.
    fileprivate static func joined(_ columns: [UTF8Column], threads: Int) -> UTF8Column {
        let starts = columns.reduce(into: [0]) { $0.append($0.last! + $1.bytes.count) }
        let rows = columns.reduce(into: [0]) { $0.append($0.last! + $1.count) }
        var offsets: [Int] = []
        let bytes = [UInt8](unsafeUninitializedCapacity: starts.last!) { bytes, byteCount in
            offsets = [Int](unsafeUninitializedCapacity: rows.last! + 1) { offsets, count in
                offsets.initializeElement(at: 0, to: 0)
                nonisolated(unsafe) let (bytes, offsets) = (bytes, offsets)
                let next = Atomic<Int>(0)
                DispatchQueue.concurrentPerform(iterations: max(1, min(threads, columns.count))) { _ in
                    while case let index = next.add(1, ordering: .relaxed).oldValue, index < columns.count {
                        columns[index].copy(to: bytes, from: starts[index], offsets, from: rows[index] + 1)
                    }
                }
                count = rows.last! + 1
            }
            byteCount = starts.last!
        }
        return UTF8Column(bytes: bytes, offsets: offsets)
    }

    private func copy(
        to bytes: UnsafeMutableBufferPointer<UInt8>, from start: Int,
        _ offsets: UnsafeMutableBufferPointer<Int>, from row: Int
    ) {
        self.bytes.withUnsafeBufferPointer { own in
            if let source = own.baseAddress, !own.isEmpty {
                (bytes.baseAddress! + start).initialize(from: source, count: own.count)
            }
        }
        self.offsets.withUnsafeBufferPointer { own in
            for index in 1..<own.count { offsets.initializeElement(at: row + index - 1, to: own[index] + start) }
        }
    }
}
