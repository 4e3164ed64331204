import Foundation
import MapReduce
import Testing

@Suite struct ComponentsTests {
    private static let parts = 3

    /// A long path, a star, many pairs, repeated edges and a loop, in a random order.
    private static let edges: [(UInt64, UInt64)] = {
        var edges: [(UInt64, UInt64)] = (0..<400).map { ($0, $0 + 1) }
        edges += (1001..<1300).map { (1000, $0) }
        edges += (1000..<1100).map { (2 * $0, 2 * $0 + 1) }
        edges += [(1, 0), (1, 0), (5000, 5000)]
        return edges.indices.map { edges[$0 * 367 % edges.count] }
    }()

    private static let expected = Set(
        [Set<UInt64>(0...400), Set(1000..<1300)] + (1000..<1100).map { [2 * $0, 2 * $0 + 1] })

    @Test func inOneProcess() throws {
        #expect(try Self.components(Job(), parts: 1, maxGatheredEdges: 0) == Self.expected)
    }

    @Test(arguments: [(limit: 1000, rounds: 3...3), (limit: 100, rounds: 7...20), (limit: 0, rounds: 20...50)])
    func inRounds(limit: Int, rounds expectedRounds: ClosedRange<Int>) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let rounds = Rounds { try Self.components($0, parts: Self.parts, maxGatheredEdges: limit) }
        var plan = try rounds.start(options: 0, parts: Self.parts, buckets: 4)
        while plan.step != nil {
            var records: [UInt8] = []
            for task in 0..<plan.taskCount {
                try rounds.runTask(task, of: plan, records: [folder.path]) { records += $0 }
            }
            let file = folder.appending(path: "\(plan.round)")
            try Data(records).write(to: file)
            plan = try rounds.merge([file.path], of: plan)
        }
        #expect(try rounds.output(of: plan) == Self.expected)
        #expect(expectedRounds.contains(plan.round))
    }

    private static func components(_ job: Job, parts: Int, maxGatheredEdges: Int) throws -> Set<Set<UInt64>> {
        let edges = job.parts { part in
            stride(from: part, to: Self.edges.count, by: parts).map { Self.edges[$0] }.map {
                GraphEdge(Key128(high: 0, low: $0), Key128(high: 0, low: $1))
            }
        }
        let members = try edges.connectedComponents("graph", maxGatheredEdges: maxGatheredEdges)
        let (count, byRoot) = (
            members.reduce("count") { $0.count },
            members.reduce("members") { Dictionary(grouping: $0, by: \.root.low).mapValues { Set($0.map(\.node.low)) } }
        )
        let components = Set(try byRoot.get().values)
        #expect(try count.get() == components.reduce(0) { $0 + $1.count })
        return components
    }
}
