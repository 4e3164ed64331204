import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Dispatch order")
struct DispatchStoreTests {
    @Test("Started tasks come before fresh ones", arguments: Database.variants)
    func startedFirst(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", chunks: 4)
            try await world.answer(world.people[0], "a")
            try await world.answer(world.people[0], "a")
            let served = try #require(try await world.serve(world.people[1]))
            #expect(served.task.id == world.tasks[0].id)
            #expect(try await world.serve(world.people[0])?.task.id == world.tasks[2].id)
        }
    }

    @Test("A released task goes to the back of the queue", arguments: Database.variants)
    func releasedTask(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/2", chunks: 2)
            let first = try #require(try await world.serve(world.people[0]))
            try await world.answer(world.people[1], "a")
            try await world.answer(world.people[1], "a")
            try await store.labeling.skip(first.assignment.id, by: world.people[0].id, at: World.now)
            #expect(try await world.serve(world.people[2])?.task.id == world.tasks[1].id)
        }
    }

    @Test("A prefetching annotator keeps both tasks", arguments: Database.variants)
    func ahead(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "1/1", chunks: 3)
            let person = world.people[0]
            let both = try await world.serveAhead(person)
            #expect(both.map(\.task.id) == [world.tasks[0].id, world.tasks[1].id])
            let later = World.now.advanced(by: .seconds(50))
            _ = try await store.labeling.renew(both[0].assignment.id, by: person.id, lease: World.lease, at: later)
            let after = World.now.advanced(by: .seconds(70))
            #expect(try await world.serve(world.people[1], at: after)?.task.id == world.tasks[2].id)
            let submission = try await store.labeling.submit(
                both[0].assignment.id, by: person.id, answer: "a",
                serving: ServeOptions(lease: World.lease, taskCount: 2), at: after)
            #expect(submission.served.map(\.task.id) == [world.tasks[1].id])
            #expect(try await world.serveAhead(person, at: after).map(\.task.id) == [world.tasks[1].id])
        }
    }

    @Test("Submitting returns the next task, also on a retry", arguments: Database.variants)
    func answerAndNext(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "1/1", chunks: 2)
            let person = world.people[0]
            let first = try #require(try await world.serve(person))
            for _ in 0..<2 {
                let submission = try await store.labeling.submit(
                    first.assignment.id, by: person.id, answer: "a", serving: ServeOptions(lease: World.lease),
                    at: World.now)
                #expect(submission.served.map(\.task.id) == [world.tasks[1].id])
            }
        }
    }

    @Test("Random order depends only on the seed", arguments: Database.variants)
    func randomOrder(database: Database) async throws {
        var orders: [[Int]] = []
        for seed: UInt64 in [1, 1, 2] {
            try await database.withStore { store in
                let world = try await World.make(
                    in: store, policy: "1/1", chunks: 12, dispatch: DispatchPolicy(order: .random, seed: seed))
                var order: [Int] = []
                while let served = try await world.serve(world.people[order.count % 3]) {
                    order.append(served.chunk.ordinal)
                    _ = try await store.labeling.submit(
                        served.assignment.id, by: served.assignment.annotator, answer: "a", at: World.now)
                }
                orders.append(order)
            }
        }
        #expect(orders[0].sorted() == Array(0..<12))
        #expect(orders[0] == orders[1])
        #expect(orders[0] != orders[2])
        #expect(orders[0] != Array(0..<12))
    }

    @Test("Uploaders can be barred from their own tasks", arguments: Database.variants)
    func ownUploads(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(
                in: store, policy: "2/2", chunks: 2, dispatch: DispatchPolicy(servesOwnUploads: false))
            #expect(try await world.serve(world.admin) == nil)
            let other = try await store.accounts.createUser(
                name: "Grace", passwordHash: "hash", role: .admin, by: world.admin.id, at: World.now)
            let theirs = try await World.addSource(7, chunks: 1, to: world.project, in: store, by: other)
            #expect(try await world.serve(world.admin)?.task.id == theirs[0].id)
            #expect(try await world.serve(other)?.task.id == world.tasks[0].id)
            // The bar still applies after someone else starts the task.
            try await world.answer(world.people[0], "a")
            #expect(try await world.answer(world.admin, "a")?.taskState != nil)
            #expect(try await world.serve(world.admin) == nil)
        }
    }

    @Test("Annotators with many answers still find every remaining task", arguments: Database.variants)
    func longHistory(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", people: 3, chunks: 270)
            let busy = world.people[0]
            let other = world.people[1]
            var served = try await world.serve(busy)
            var count = 0
            while let task = served {
                count += 1
                served = try await store.labeling.submit(
                    task.assignment.id, by: busy.id, answer: "a", serving: ServeOptions(lease: World.lease),
                    at: World.now
                ).served.first
            }
            #expect(count == 270)
            #expect(try await world.serve(busy) == nil)
            // A disagreement opens one more slot, which neither of the two may take.
            for _ in 0..<3 { try await world.answer(other, "b") }
            #expect(try await world.serve(busy) == nil)
            let last = try await World.addSource(1, chunks: 1, to: world.project, in: store, by: world.admin)
            #expect(try await world.serve(busy)?.task.id == last[0].id)
        }
    }
}
