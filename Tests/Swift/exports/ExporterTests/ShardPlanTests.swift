import QuorumCore
import Testing

@testable import Exporter

@Suite struct ShardPlanTests {
    @Test func shardsAreFilledInTurn() {
        let plan = makePlan(sizes: [40, 60, 1, 98, 2], shardSize: 100)
        #expect(plan.shards.map(\.rows) == [2, 2, 1])
    }

    @Test func anOversizedExampleGetsItsOwnShard() {
        #expect(makePlan(sizes: [5, 50, 5, 5], shardSize: 10).shards.map(\.rows) == [1, 1, 2])
    }

    @Test func splitsAreShardedIndependently() {
        let plan = makePlan(sizes: [6, 6, 6, 6], shardSize: 10, splits: [.test, .train])
        #expect(plan.shards.map(\.split) == [.train, .train, .test, .test])
        let shards: [Int32?] = (0..<4).map { plan.slot(of: $0)?.shard }
        #expect(shards == [2, 0, 3, 1])
    }

    @Test func rowsFollowTheSortKeysAsBytes() {
        var planner = ShardPlanner(examples: 4, sharding: .perSplit)
        for (ordinal, key) in ["b", "a", "Z"].enumerated() {
            planner.add(Samples.example(ordinal), mediaSize: 0, footprint: 0, sortKey: key)
        }
        let plan = planner.finish()
        let rows: [Int32?] = (0..<4).map { plan.slot(of: $0)?.row }
        #expect(rows == [2, 1, 0, nil])
    }

    @Test(arguments: [0, -1])
    func theShardSizeMustBePositive(size: Int64) {
        #expect(throws: ExportError.self) { try ExportOptions(shardSize: size).validate() }
    }

    /// - Parameter splits: The examples take these in turn.
    private func makePlan(sizes: [Int64], shardSize: Int64, splits: [Split] = [.train]) -> ShardPlan {
        var planner = ShardPlanner(examples: sizes.count, sharding: .bySize(default: shardSize))
        for (ordinal, size) in sizes.enumerated() {
            let example = Samples.example(ordinal, split: splits[ordinal % splits.count])
            planner.add(example, mediaSize: 0, footprint: size, sortKey: nil)
        }
        return planner.finish()
    }
}
