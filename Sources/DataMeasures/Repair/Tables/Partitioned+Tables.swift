internal import MapReduce

extension Partitioned {
    /// Moves each entry to the bucket of its key.
    ///
    /// - Parameter merge: Joins the values that several tasks have for a key. By default, the first one stays.
    func shuffledByKey<Value: BitwiseCopyable>(
        _ name: String, merge: @escaping (inout Value, Value) -> Void = { _, _ in }
    ) -> Partitioned<Element> where Element == KeyTable<Value> {
        shuffled(
            name,
            divide: { table, buckets in
                Dictionary(grouping: table.entries.lazy.map(Entry.init)) { buckets.bucket(of: $0.key.low) }
                    .mapValues { Packed($0) }
            },
            merge: { (pieces: [Packed<Entry<Value>>]) in
                var table = KeyTable<Value>()
                for entry in pieces.lazy.flatMap(\.elements) { table.add(entry.value, for: entry.key, merge: merge) }
                return table
            })
    }

    /// Gives each bucket a table with at least the entries for its `keys`.
    ///
    /// A bucket asks for a key once, so a key that very many rows have does not overload any task.
    ///
    /// - Precondition: Each entry is in the bucket of its key.
    func lookUp<Value: BitwiseCopyable>(
        _ name: String, keys: Partitioned<[RowKey]>
    ) -> Partitioned<Element> where Element == KeyTable<Value> {
        guard !job.isLocal else { return self }
        let requests = keys.enumerated()
            .map { bucket, keys in KeyTable(keys.lazy.map { ($0, bucket) }).entries.map(Request.init) }
            .shuffled("\(name).requests") { (request: Request) in request.key.low }
        let replies = zip(requests).map { table, requests in
            requests.compactMap { request in table[request.key].map { Reply(request: request, value: $0) } }
        }
        return replies.sent("\(name).replies") { (reply: Reply<Value>, _) in reply.request.bucket }
            .map { KeyTable($0.lazy.map { ($0.request.key, $0.value) }) }
    }

    /// Joins three elements of the same task.
    func zip<Second, Third>(_ second: Partitioned<Second>, _ third: Partitioned<Third>) -> Partitioned<
        (Element, Second, Third)
    > {
        zip(second).zip(third).map { ($0.0, $0.1, $1) }
    }

    /// Has the shuffles behind this written in the next pass over the data, so that they need no pass of their own.
    func sendEarly(_ name: String) { _ = reduce(name) { _ in 0 } }
}

private struct Entry<Value: BitwiseCopyable>: BitwiseCopyable {
    let key: RowKey
    let value: Value
}

private struct Request: BitwiseCopyable {
    let key: RowKey
    /// The bucket that asks.
    let bucket: Int
}

private struct Reply<Value: BitwiseCopyable>: BitwiseCopyable {
    let request: Request
    let value: Value
}
