internal import DatasetReader
internal import MapReduce

extension Partitioned {
    /// Sends each item to the bucket that it names.
    func sent<Item: BitwiseCopyable>(
        _ name: String, to bucket: @escaping (Item, Buckets) -> Int
    ) -> Partitioned<Element> where Element == [Item] {
        shuffled(
            name,
            divide: { items, buckets in Dictionary(grouping: items) { bucket($0, buckets) }.mapValues { Packed($0) } },
            merge: { $0.flatMap(\.elements) })
    }
}
