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
    /// Sends each pair to the shards of both of its texts, or once if that is the same shard.
    func sentToShards<Pair: BitwiseCopyable>(
        _ name: String, of a: @escaping (Pair) -> TextID, _ b: @escaping (Pair) -> TextID
    ) -> Partitioned<Element> where Element == [Pair] {
        shuffled(
            name,
            divide: { pairs, _ in
                var byShard = Dictionary(grouping: pairs) { a($0).shard }
                for pair in pairs where a(pair).shard != b(pair).shard {
                    byShard[b(pair).shard, default: []].append(pair)
                }
                return byShard.mapValues { Packed($0) }
            }, merge: { $0.flatMap(\.elements) })
    }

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
                buckets.divide(own[0].postings, by: \.key).mapValues {
                    PostingsOfShard(shard: own[0].shard, postings: Packed($0))
                }
            }, merge: { $0.map { (shard: $0.shard, postings: $0.postings.elements) } })
    }
}
