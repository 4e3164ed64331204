internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// Assigns examples to shards, in version order.
struct ShardPlanner {
    private struct Draft {
        let split: Split
        let source: Source?
        var rows = 0
        var bytes: Int64 = 0
        /// The key and slot of each row, if the format sorts its rows.
        var sortKeys = UTF8Column()
        var slots: [Int] = []
    }

    /// What the examples of a shard have in common.
    private struct Partition: Hashable {
        let split: Split
        let source: SourceID?
    }

    /// The number of bytes that the examples of a shard may take; nil if there is no limit.
    private let capacity: Int64?
    private let isPerSource: Bool
    private var drafts: [Draft] = []
    private var openDrafts: [Partition: Int] = [:]
    /// Until `finish()`, a slot's shard is an index into `drafts`.
    private var slots: [ShardPlan.Slot]
    private var parts: [Int: Range<Int>] = [:]

    /// - Parameters:
    ///   - examples: The number of examples when the version was frozen.
    ///   - overhead: The size of an empty shard.
    init(examples: Int, sharding: FormatInfo.Sharding, shardSize: Int64? = nil, overhead: Int64 = 0) {
        capacity = if case .bySize(let defaultSize) = sharding { (shardSize ?? defaultSize) - overhead } else { nil }
        isPerSource = sharding == .perSource
        slots = Array(repeating: .unused, count: examples)
    }

    /// Assigns the next example. An example larger than the target size gets a shard of its own.
    mutating func add(_ example: Example, mediaSize: Int64, footprint: @autoclosure () -> Int64, sortKey: String?) {
        let bytes = capacity == nil ? 0 : footprint()
        let index = draft(for: example, bytes: bytes)
        let slot = reserveSlot(for: example)
        slots[slot] = .init(mediaSize: mediaSize, shard: Int32(index), row: Int32(drafts[index].rows))
        drafts[index].rows += 1
        drafts[index].bytes += bytes
        guard let sortKey else { return }
        drafts[index].sortKeys.append(sortKey.utf8)
        drafts[index].slots.append(slot)
    }

    consuming func finish() -> ShardPlan {
        var shards: [PlannedShard] = []
        var shardOfDraft = [Int32](repeating: 0, count: drafts.count)
        for split in Split.allCases {
            let splitDrafts = drafts.enumerated().filter { $0.element.split == split }
            for (index, (draftIndex, draft)) in splitDrafts.enumerated() {
                shardOfDraft[draftIndex] = Int32(shards.count)
                shards.append(
                    PlannedShard(
                        split: split, index: index, count: splitDrafts.count, rows: draft.rows, source: draft.source))
                for (row, position) in draft.sortKeys.sortedRows().enumerated() {
                    slots[draft.slots[position]].row = Int32(row)
                }
            }
        }
        for slot in slots.indices where slots[slot] != .unused {
            slots[slot].shard = shardOfDraft[Int(slots[slot].shard)]
        }
        return ShardPlan(shards: shards, slots: slots, parts: parts)
    }

    private mutating func reserveSlot(for example: Example) -> Int {
        guard let part = example.part else { return example.ordinal }
        let first = parts[example.ordinal]?.lowerBound ?? slots.count
        while slots.count <= first + part.number { slots.append(.unused) }
        parts[example.ordinal] = first..<slots.count
        return first + part.number
    }

    private mutating func draft(for example: Example, bytes: Int64) -> Int {
        let source = isPerSource ? example.source : nil
        let partition = Partition(split: example.split, source: source?.id)
        if let index = openDrafts[partition], drafts[index].bytes + bytes <= capacity ?? .max { return index }
        openDrafts[partition] = drafts.count
        drafts.append(Draft(split: example.split, source: source))
        return drafts.count - 1
    }
}
