import LabelStore
import QuorumCore
import ServiceRecords
import Testing

/// How changing the settings of an active project affects its tasks.
@Suite("Changed settings")
struct EditProjectStoreTests {
    private static let now = World.now

    /// The project with some settings replaced.
    private func changed(
        _ project: Project, policy: QuorumPolicy? = nil, labels: [String]? = nil, dispatch: DispatchPolicy? = nil
    ) -> Project {
        Project(
            id: project.id, name: project.name, kind: project.kind, guidelines: project.guidelines,
            labels: labels ?? project.labels, scale: project.scale, policy: policy ?? project.policy,
            chunking: project.chunking, dispatch: dispatch ?? project.dispatch, adjudication: project.adjudication,
            gold: project.gold, createdAt: project.createdAt)
    }

    private func edit(_ world: World, policy: String) async throws {
        let before = try await world.store.projects.project(world.project.id)
        let policy = try QuorumPolicy(parsing: policy, match: .answer)
        _ = try await world.store.projects.editProject(
            from: before, to: changed(before, policy: policy), detail: "", by: world.admin.id, at: Self.now)
    }

    private func tasks(of world: World) async throws -> [TaskDetail] {
        try await world.store.review.tasks(in: world.project.id, state: nil, after: nil, limit: 500)
    }

    /// A project with one task and the given answers, each from a different annotator.
    private func withAnswers(
        _ database: Database, policy: String, _ answers: [String], _ body: (World) async throws -> Void
    ) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: policy, chunks: 1)
            for (person, answer) in zip(world.people, answers) { try await world.answer(person, answer) }
            try await body(world)
        }
    }

    @Test("A new quorum settles or contests tasks from their existing answers", arguments: Database.variants)
    func stricterAndLooser(database: Database) async throws {
        try await withAnswers(database, policy: "3/3", ["a", "a"]) { world in
            try await edit(world, policy: "2/3")
            let task = try #require(try await tasks(of: world).first)
            #expect(task.task.state == .settled)
            #expect(task.consensus?.label == "a" && task.consensus?.votes == 2)
            let actions = try await world.store.audit.auditEvents(before: .max, limit: 2).map(\.action)
            #expect(actions == ["task.settled", "project.changed"])
        }
        try await withAnswers(database, policy: "3/5", ["a", "b", "c"]) { world in
            #expect(try await tasks(of: world).map(\.task.state) == [.open])
            try await edit(world, policy: "2/3")
            #expect(try await tasks(of: world).map(\.task.state) == [.contested])
            #expect(try await world.serve(world.people[3]) == nil)
        }
    }

    @Test("A contested task reopens when more answers are allowed", arguments: Database.variants)
    func reopened(database: Database) async throws {
        try await withAnswers(database, policy: "2/3", ["a", "b", "c"]) { world in
            #expect(try await tasks(of: world).map(\.task.state) == [.contested])
            try await edit(world, policy: "2/4")
            #expect(try await tasks(of: world).map(\.task.state) == [.open])
            #expect(try await world.answer(world.people[3], "a")?.taskState == .settled)
        }
    }

    @Test("Settled tasks are unchanged", arguments: Database.variants)
    func settledTasksAreKept(database: Database) async throws {
        try await withAnswers(database, policy: "1/1", ["a"]) { world in
            let before = try await tasks(of: world)
            try await edit(world, policy: "3/5")
            #expect(try await tasks(of: world) == before)
        }
    }

    @Test("Experts' decisions and vote requests are kept", arguments: Database.variants)
    func decisionsAreKept(database: Database) async throws {
        try await withAnswers(database, policy: "2/2", ["a", "b"]) { world in
            _ = try await world.store.review.adjudicate(
                world.tasks[0].id, by: world.admin.id, AdjudicationInput(.moreVotes(1), errors: [], note: ""),
                at: Self.now)
            try await edit(world, policy: "2/4")
            // Four answers, plus the one that the expert requested.
            #expect(try await world.answer(world.people[2], "c")?.taskState == .open)
            #expect(try await world.answer(world.people[3], "d")?.taskState == .open)
            #expect(try await world.answer(world.people[4], "e")?.taskState == .contested)
            _ = try await world.store.review.adjudicate(
                world.tasks[0].id, by: world.admin.id, AdjudicationInput(.discard, errors: [], note: ""), at: Self.now)
            try await edit(world, policy: "1/7")
            #expect(try await tasks(of: world).map(\.task.state) == [.discarded])
        }
    }

    @Test("Active leases can still be answered", arguments: Database.variants)
    func heldTasks(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "3/5", chunks: 1)
            var held: [AssignmentID] = []
            for person in world.people.prefix(3) {
                held.append(try #require(try await world.serve(person)).assignment.id)
            }
            try await edit(world, policy: "2/2")
            #expect(try await world.serve(world.people[3]) == nil)
            for (index, answer) in ["a", "b", "a"].enumerated() {
                let done = try await store.labeling.submit(
                    held[index], by: world.people[index].id, answer: answer, at: Self.now)
                #expect(done.taskState == (index == 2 ? .settled : .open))
            }
        }
    }

    @Test("If the first leased answer settles a task, the other holders are told", arguments: Database.variants)
    func heldAndSettled(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "2/3", chunks: 1)
            var held: [AssignmentID] = []
            for person in world.people.prefix(2) {
                held.append(try #require(try await world.serve(person)).assignment.id)
            }
            try await edit(world, policy: "1/1")
            let done = try await store.labeling.submit(held[0], by: world.people[0].id, answer: "a", at: Self.now)
            #expect(done.taskState == .settled)
            await expectRefusal(.taskClosed) {
                _ = try await store.labeling.submit(held[1], by: world.people[1].id, answer: "a", at: Self.now)
            }
            #expect(try await world.serve(world.people[1]) == nil)
        }
    }

    /// Computes the expected outcome by counting, independently of the code under test.
    private func outcome(_ answers: [String], agree: Int, maxAnswers: Int) -> TaskState {
        let maxAnswers = max(maxAnswers, answers.count)
        let best = Dictionary(grouping: answers) { $0 }.values.map(\.count).max() ?? 0
        if best >= agree { return .settled }
        return best + maxAnswers - answers.count >= agree ? .open : .contested
    }

    @Test("Every unsettled task follows the new quorum", arguments: Database.variants)
    func anyChange(database: Database) async throws {
        var random = SplitMix64(seed: 11)
        for _ in 0..<6 {
            try await database.withStore { store in
                let world = try await World.make(in: store, policy: "3/4", chunks: 6)
                for _ in 0..<4 {
                    for person in world.people where Bool.random(using: &random) {
                        _ = try await world.answer(person, ["a", "b", "c"].randomElement(using: &random)!)
                    }
                    let before = try await tasks(of: world)
                    let maxAnswers = Int.random(in: 1...7, using: &random)
                    let agree = Int.random(in: 1...maxAnswers, using: &random)
                    try await edit(world, policy: "\(agree)/\(maxAnswers)")
                    for (old, new) in zip(before, try await tasks(of: world)) {
                        let answers = old.annotations.map(\.answer)
                        let expected =
                            old.task.state == .settled
                            ? .settled : outcome(answers, agree: agree, maxAnswers: maxAnswers)
                        #expect(new.task.state == expected, "\(answers) by \(agree)/\(maxAnswers)")
                    }
                }
            }
        }
    }

    @Test("An edit based on stale settings is rejected", arguments: Database.variants)
    func stale(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store)
            try await edit(world, policy: "1/2")
            await expectRefusal(.stale) {
                _ = try await store.projects.editProject(
                    from: world.project, to: changed(world.project, labels: []), detail: "", by: world.admin.id,
                    at: Self.now)
            }
        }
    }

    @Test("Settings that stored answers depend on are locked", arguments: Database.variants)
    func fixedSettings(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(
                in: store, policy: "2/3", kind: .classification, labels: ["x", "y"], chunks: 2)
            func give(_ labels: [String]) async throws {
                let before = try await store.projects.project(world.project.id)
                _ = try await store.projects.editProject(
                    from: before, to: changed(before, labels: labels), detail: "", by: world.admin.id, at: Self.now)
            }
            try await give(["u", "v"])
            try await world.answer(world.people[0], "u")
            await expectRefusal(.invalid, mentioning: "\"labels\" cannot change") { try await give(["v", "u"]) }
            try await give(["u", "v", "w"])
            #expect(try await world.answer(world.people[1], "w") != nil)
            let before = try await store.projects.project(world.project.id)
            let policy = try QuorumPolicy(agree: 2, max: 3, normalisation: [])
            await expectRefusal(.invalid, mentioning: "\"normalisation\" cannot change") {
                _ = try await store.projects.editProject(
                    from: before, to: changed(before, policy: policy), detail: "", by: world.admin.id, at: Self.now)
            }
        }
    }

    @Test("An expert's label locks those settings even without answers", arguments: Database.variants)
    func expertsLabels(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(
                in: store, policy: "2/3", kind: .classification, labels: ["x", "y"], people: 0, chunks: 2)
            let project = world.project.id
            let group = try await store.review.propose(
                [world.tasks.map(\.id)], by: .text, in: project, requestedBy: world.admin.id, at: Self.now)[0]
            for (revision, verb) in [GroupAction.Operation.confirm, .settle("x", errors: [])].enumerated() {
                _ = try await store.review.applyGroupAction(
                    to: group, in: project, by: world.admin.id, GroupAction(verb, revision: revision), at: Self.now)
            }
            await expectRefusal(.invalid, mentioning: "\"labels\" cannot change") {
                _ = try await store.projects.editProject(
                    from: world.project, to: changed(world.project, labels: ["y", "z"]), detail: "", by: world.admin.id,
                    at: Self.now)
            }
        }
    }

    @Test("Unstarted tasks follow a changed order", arguments: Database.variants)
    func order(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "1/1", chunks: 12)
            let begun = try #require(try await world.serve(world.people[0]))
            let order = DispatchPolicy(order: .random, seed: 5)
            _ = try await store.projects.editProject(
                from: world.project, to: changed(world.project, dispatch: order), detail: "", by: world.admin.id,
                at: Self.now)
            var expected = try await tasks(of: world).filter { $0.task.id != begun.task.id }
            expected.sort {
                order.position(source: $0.source.id.value, ordinal: $0.chunk.ordinal)
                    < order.position(source: $1.source.id.value, ordinal: $1.chunk.ordinal)
            }
            var served: [TaskID] = []
            while let next = try await world.serve(world.people[1]) {
                served.append(next.task.id)
                _ = try await store.labeling.submit(
                    next.assignment.id, by: world.people[1].id, answer: "a", at: Self.now)
            }
            #expect(served == expected.map(\.task.id))
        }
    }

    @Test("Lifting the bar serves uploaders their own tasks", arguments: Database.variants)
    func ownUploads(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(
                in: store, policy: "2/2", chunks: 2, dispatch: DispatchPolicy(servesOwnUploads: false))
            try await world.answer(world.people[0], "a")
            #expect(try await world.serve(world.admin) == nil)
            let before = try await store.projects.project(world.project.id)
            let open = try await store.projects.editProject(
                from: before, to: changed(before, dispatch: .default), detail: "", by: world.admin.id, at: Self.now)
            // The started task comes first.
            #expect(try await world.answer(world.admin, "a")?.taskState == .settled)
            _ = try await store.projects.editProject(
                from: open, to: before, detail: "", by: world.admin.id, at: Self.now)
            #expect(try await world.serve(world.admin) == nil)
            #expect(try await world.serve(world.people[1]) != nil)
        }
    }
}
