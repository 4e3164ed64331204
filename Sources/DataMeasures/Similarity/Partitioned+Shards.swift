internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

private struct ItemsWithTexts<Item: BitwiseCopyable>: Codable {
    let items: Packed<Item>
    let texts: ShardTexts
}

private struct PostingsOfShard: Codable {
    let shard: Int
    let postings: Packed<ShardPostings.Posting>
}

/// The shuffles of `ShardedSearch`.
extension Partitioned {
    /// Sends each item together with its text. A bucket gets a text only once, however many items refer to it.
    func sentWithTexts<Item: BitwiseCopyable>(
        _ name: String, text: @escaping (Item) -> TextID, to bucket: @escaping (Item, Buckets) -> Int
    ) -> Partitioned<Element> where Element == ([Item], ShardTexts) {
        shuffled(
            name,
            divide: { element, buckets in
                Dictionary(grouping: element.0) { bucket($0, buckets) }.mapValues {
                    ItemsWithTexts(items: Packed($0), texts: ShardTexts($0.map(text), of: element.1))
                }
            }, merge: { ($0.flatMap(\.items.elements), ShardTexts(joining: $0.map(\.texts))) })
    }
}

extension Partitioned where Element == [ShardPostings.Posting] {
    /// Brings the postings with the same key to one bucket. Their shard is sent once a record, not once a posting.
    func shuffledByKey(_ name: String) -> Partitioned<PostingLists.Postings> {
        enumerated().map { [(shard: $0.number, postings: $0.element)] }.shuffled(
            name,
            divide: { own, buckets in
                Dictionary(grouping: own[0].postings) { buckets.bucket(of: $0.key) }.mapValues {
                    PostingsOfShard(shard: own[0].shard, postings: Packed($0))
                }
            }, merge: { $0.map { (shard: $0.shard, postings: $0.postings.elements) } })
    }
}
