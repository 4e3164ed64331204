internal import DatasetReader
internal import MapReduce

/// A value under a key.
struct Keyed<Value: BitwiseCopyable>: BitwiseCopyable {
    let key: RowKey
    var value: Value
}

extension Partitioned where Element == [RowKey] {
    /// Fetches the values of each bucket's keys from a table that is spread over the buckets in any way.
    ///
    /// A bucket asks for a key once, so a key that very many rows have does not overload any task.
    ///
    /// - Parameter choose: Picks one of two values that have the same key.
    func lookUp<Value>(
        _ name: String, in table: Partitioned<[Keyed<Value>]>, choose: @escaping (Value, Value) -> Value
    ) -> Partitioned<[RowKey: Value]> {
        let requests = enumerated().map { bucket, keys in
            keys.combined(by: { $0 }, { _, _ in }).map { Keyed(key: $0, value: bucket) }
        }.shuffled("\(name).requests") { (request: Keyed<Int>) in request.key.low }
        let values = table.map { $0.combined(by: \.key) { $0.value = choose($0.value, $1.value) } }
            .shuffled("\(name).values") { (entry: Keyed<Value>) in entry.key.low }
        return requests.zip(values).map { requests, values -> [Reply<Value>] in
            let found = Dictionary(values.lazy.map { ($0.key, $0.value) }, uniquingKeysWith: choose)
            return requests.compactMap { request in
                found[request.key].map { Reply(bucket: request.value, key: request.key, value: $0) }
            }
        }.sent("\(name).replies") { (reply: Reply<Value>, _) in reply.bucket }
            .map { Dictionary(uniqueKeysWithValues: $0.lazy.map { ($0.key, $0.value) }) }
    }

    /// Those of each bucket's keys that any bucket of `others` has.
    func intersection(_ name: String, _ others: Partitioned<[RowKey]>) -> Partitioned<Set<RowKey>> {
        lookUp(name, in: others.map { $0.map { Keyed(key: $0, value: 0) } }) { first, _ in first }.map { Set($0.keys) }
    }
}

private struct Reply<Value: BitwiseCopyable>: BitwiseCopyable {
    let bucket: Int
    let key: RowKey
    let value: Value
}
