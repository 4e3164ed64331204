internal import QuorumCore
internal import ServiceRecords

/// A shard whose examples are known before it is written.
struct PlannedShard: Sendable, Hashable {
    let split: Split
    /// The zero-based index in the split.
    let index: Int
    /// The number of shards in the split.
    let count: Int
    /// The number of examples, at least one.
    let rows: Int
    /// The source of all examples, if the format has one shard per source.
    let source: Source?
}
