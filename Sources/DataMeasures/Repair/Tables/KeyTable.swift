internal import CoreAlgorithms
internal import MapReduce

/// Values by key, in the order in which the keys were first added.
struct KeyTable<Value> {
    private var index: KeyIndex
    private(set) var values: [Value]

    var keys: [RowKey] { index.keys }

    var entries: Zip2Sequence<[RowKey], [Value]> { zip(keys, values) }

    subscript(key: RowKey) -> Value? { index.number(of: key).map { values[$0] } }

    /// - Parameter merge: Updates the value that the key already has. By default, that value stays.
    mutating func add(_ value: Value, for key: RowKey, merge: (inout Value, Value) -> Void = { _, _ in }) {
        let number = index.insert(key)
        if number == values.count { values.append(value) } else { merge(&values[number], value) }
    }

    func adding(_ other: KeyTable) -> KeyTable {
        var table = self
        for (key, value) in other.entries { table.add(value, for: key) }
        return table
    }

    func mapValues<Other>(_ transform: (RowKey, Value) -> Other) -> KeyTable<Other> {
        KeyTable<Other>(index: index, values: entries.map(transform))
    }
}

extension KeyTable {
    /// - Parameter capacity: The expected number of keys.
    init(capacity: Int = 0) {
        self.init(index: KeyIndex(capacity: capacity), values: [])
        values.reserveCapacity(capacity)
    }

    /// Takes the first value of each key.
    init(_ entries: some Sequence<(RowKey, Value)>) {
        self.init(capacity: entries.underestimatedCount)
        for (key, value) in entries { add(value, for: key) }
    }
}

extension RowKey {
    /// Another key for each tag, in the same bucket. Consecutive keys stay consecutive, which suits `KeyIndex`.
    func tagged(_ tag: Int) -> RowKey { RowKey(high: ByteHash.hash(word: UInt64(tag), seed: high), low: low) }
}
