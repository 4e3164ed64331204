import QuorumCore
import ServiceRecords
import Testing

@testable import LabelStore

@Suite("Diffs and export records")
struct LineageStoreTests {
    @Test("Sets of ordinals are stored exactly and compactly")
    func storedOrdinals() {
        let cases: [(ordinals: [Int], maxBytes: Int)] = [
            ([], 0), ([0], 2), ([63, 64, 9999], 15), (Array(0..<10_000), 6),
            (Array(stride(from: 129, to: 10_000, by: 2)), 2660),
        ]
        for (ordinals, maxBytes) in cases {
            let stored = OrdinalSet(ordinals).sql
            let decoded = OrdinalSet(sql: stored)
            let members = (0...10_000).filter { decoded?.contains($0) == true }
            let bytes = stored.stringValue?.utf8.count ?? Int.max
            #expect(members == ordinals)
            #expect(bytes <= maxBytes)
        }
    }

    @Test("A diff does not depend on the page size", arguments: Database.variants)
    func pagedDiff(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "1/1", people: 2, chunks: 12)
            while let served = try await world.serve(world.people[0]) {
                if served.task.id.value % 3 == 0 {
                    _ = try await store.labeling.submit(
                        served.assignment.id, by: world.people[0].id, answer: "a", at: World.now)
                } else {
                    try await store.labeling.skip(served.assignment.id, by: world.people[0].id, at: World.now)
                }
            }
            let old = try await world.freeze()
            try await world.settleAll()
            let new = try await world.freeze()
            for pageSize in [1, 2, 4, 5, 12] {
                let forward = try await store.versions.diff(
                    from: old, to: new, maxExamples: 3, for: nil, pageSize: pageSize)
                let backward = try await store.versions.diff(
                    from: new, to: old, maxExamples: 0, for: nil, pageSize: pageSize)
                let listed = forward.examples[.added]?.map(\.task.value)
                #expect(forward.counts == [.added: 8])
                #expect(backward.counts == [.removed: 8])
                #expect(forward.unchanged == 4)
                #expect(listed == [1, 2, 4])
            }
        }
    }

    @Test("Exports count each erased example once, even if recorded after the erasure", arguments: Database.variants)
    func erasedExamples(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "1/1", people: 1, sources: 2, chunks: 3)
            try await world.settleAll()
            let project = world.project.id
            let version = try await world.freeze()
            var export = NewExport(
                version: version, format: "jsonl", options: "{}", destination: "/before", manifestSHA256: "0",
                verdict: "fail", reason: "speaker-0 repeats words", examples: OrdinalSet([1, 2, 3]))
            try await store.versions.recordExport(export, at: World.now)
            _ = try await store.erasure.erase(.speaker("speaker-0"), in: project, by: nil, at: World.now)
            export.destination = "/after"
            try await store.versions.recordExport(export, at: World.now)
            #expect(try await store.versions.exports(of: version.id).map(\.erasedCount) == [2, 2])
            #expect(try await store.versions.exports(of: version.id).map(\.reason) == ["(erased)", "(erased)"])

            let rules = StorageRules(retention: RetentionRules(mediaDays: 0))
            try await store.sources.changeStorageRules(
                from: .none, to: rules, of: project, by: world.admin.id, at: World.now)
            _ = try await store.erasure.applyRetention(at: World.now)
            #expect(try await store.versions.exports(of: version.id).map(\.erasedCount) == [3, 3])
            _ = try await store.erasure.erase(.speaker("speaker-1"), in: project, by: nil, at: World.now)
            #expect(try await store.versions.exports(of: version.id).map(\.erasedCount) == [3, 3])
        }
    }
}
