import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Answers are independent")
struct IndependenceTests {
    @Test("A user who saw a task's answers is not served that task", arguments: Database.variants)
    func reader(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", people: 3, chunks: 2)
            let (reader, first) = (world.people[2], world.tasks[0].id)
            try await world.answer(world.people[0], "a")
            // Viewing the answers ends the viewer's lease and frees it for others.
            let held = try #require(try await world.serve(reader))
            #expect(held.task.id == first)
            _ = try await store.review.task(first, for: Viewer(reader.id, at: World.now))
            await expectRefusal(.taskClosed, mentioning: "what others answered") {
                _ = try await store.labeling.submit(held.assignment.id, by: reader.id, answer: "a", at: World.now)
            }
            await expectRefusal(.taskClosed, mentioning: "what others answered") {
                _ = try await store.labeling.renew(held.assignment.id, by: reader.id, lease: World.lease, at: World.now)
            }
            #expect(try await world.serve(reader)?.task.id == world.tasks[1].id)
            #expect(try await world.answer(world.people[1], "a")?.taskState == .settled)
            #expect(
                try await store.erasure.personalData(ofUser: reader.name).contains { $0.record == "reading of answers" }
            )
        }
    }

    @Test("Viewing unanswered tasks or one's own answers has no effect", arguments: Database.variants)
    func nothingToSee(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", people: 2, chunks: 1)
            let viewer = Viewer(world.people[0].id, at: World.now)
            _ = try await store.review.tasks(in: world.project.id, state: nil, after: nil, limit: 10, for: viewer)
            #expect(try await world.answer(world.people[0], "a")?.taskState == .open)
        }
    }

    @Test("A user who read a version is not served its tasks", arguments: Database.variants)
    func versionReader(database: Database) async throws {
        try await database.withStore { store in
            let world = try await GroupWorld.make(in: store, experts: 1, tasks: 3)
            let group = try await world.propose([world.tasks])[0]
            _ = try await world.act(group, .confirm)
            let settled = try await world.act(group, .settle("x", errors: [])).action.id
            let version = try await world.world.freeze()
            let (reader, other) = (world.world.people[2], world.world.people[3])
            try await store.review.recordViewing(of: version, by: Viewer(reader.id, at: World.now))
            try await world.undo(settled)
            #expect(try await world.world.serve(reader) == nil)
            #expect(try await world.world.serve(other) != nil)
        }
    }

    @Test("Versions know which answers were given blind", arguments: Database.variants)
    func blindVotes(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/2", people: 2, chunks: 1)
            _ = try await store.accounts.addMember(
                named: world.people[1].name, to: world.project.id, as: .annotator, by: world.admin.id, at: World.now)
            try await world.answer(world.people[0], "a")
            let row = ImportedItem(
                row: 0, reference: .task(world.tasks[0].id), content: nil,
                annotations: [ImportedAnnotation(annotator: world.people[1].name, answer: "a")])
            let file = ImportFile(name: "past.csv", sha256: String(repeating: "c", count: 64), bytes: 1)
            _ = try await store.sources.add([row], from: file, to: world.project.id, by: nil, at: World.now)
            let version = try await world.freeze()
            #expect(
                try await store.versions.votes(of: version.id, after: nil, limit: 9).map(\.isBlind) == [true, false])
        }
    }

    @Test("A second expert learns nothing of the first one's decision", arguments: Database.variants)
    func secondExpert(database: Database) async throws {
        try await database.withStore { store in
            let world = try await GroupWorld.make(in: store, experts: 2, tasks: 3)
            let project = world.world.project.id
            let second = try await store.accounts.createUser(
                name: "Grace", passwordHash: "hash", role: .admin, by: world.expert, at: World.now)
            func queue() async throws -> ContestedTask {
                try #require(
                    try await store.review.contestedTasks(
                        in: project, for: Viewer(second.id, at: World.now), after: nil, limit: 9
                    ).first)
            }
            let decided = try await store.review.adjudicate(
                world.tasks[0], by: world.expert, AdjudicationInput(.write("x"), note: "clearly x"), at: World.now)
            let undone = try await store.review.undoAdjudication(decided.adjudication.id, by: second.id, at: World.now)
            #expect(undone.adjudication.label == nil && undone.adjudication.note.isEmpty)
            #expect(try await queue().history.isEmpty)
            // The decision is also hidden in group actions until the tasks settle.
            let group = try await world.propose([Array(world.tasks.prefix(2))])[0]
            _ = try await world.act(group, .confirm)
            let act = try await world.act(group, .settle("x", errors: [])).action
            #expect(act.label == "x")
            func visibleAction() async throws -> GroupActionRecord? {
                try await store.review.groupActions(in: project, for: Viewer(second.id, at: World.now), limit: 9).first
                { $0.id == act.id }
            }
            #expect(try await visibleAction()?.label == nil)
            let waiting = try await queue()
            #expect(waiting.history.isEmpty && waiting.opinions == 1)
            _ = try await store.review.adjudicate(
                world.tasks[0], by: second.id, AdjudicationInput(.write("x")), at: World.now)
            #expect(try await visibleAction()?.label == "x")
        }
    }
}
