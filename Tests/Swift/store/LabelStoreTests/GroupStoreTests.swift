import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Experts settle groups of similar tasks")
struct GroupStoreTests {
    /// See `GroupWorld.make`.
    private func world(
        _ database: Database, experts: Int = 1, tasks: Int = 4, _ body: (GroupWorld) async throws -> Void
    ) async throws {
        try await database.withStore { store in
            try await body(GroupWorld.make(in: store, experts: experts, tasks: tasks))
        }
    }

    @Test("A group is proposed, confirmed, settled in one action and frozen", arguments: Database.variants)
    func settle(database: Database) async throws {
        try await world(database) { world in
            let group = try await world.propose([world.tasks])[0]
            await expectRefusal(.conflict, mentioning: "Nobody has confirmed") {
                _ = try await world.act(group, .settle("x", errors: []))
            }
            #expect(try await world.details().allSatisfy { $0.consensus == nil }, "nothing is labeled unconfirmed")
            #expect(try await world.act(group, .confirm).group.state == .confirmed)
            let settled = try await world.act(group, .settle("x", errors: ["wrong label"]))
            #expect(settled.group.state == .settled && settled.action.taskCount == 4)
            let details = try await world.details()
            #expect(details.allSatisfy { $0.task.state == .settled && $0.consensus?.label == "x" })
            #expect(details.map { $0.consensus?.method } == Array(repeating: ConsensusLabel.adjudicated, count: 4))
            #expect(details.map { $0.consensus?.support } == [1, 1, 0, 0])
            #expect(try await world.world.serve(world.world.people[2]) == nil, "nobody is asked any more")

            let version = try await world.world.freeze()
            let decisions = try await world.store.versions.adjudications(of: version.id, tasks: world.tasks)
            #expect(decisions.map(\.groupAction) == Array(repeating: settled.action.id, count: 4))
            #expect(decisions[0].errors == ["wrong label"] && decisions[0].note == "alike")
            await expectRefusal(.conflict, mentioning: "undo") { _ = try await world.act(group, .dissolve) }
            await expectRefusal(.conflict, mentioning: "action \(settled.action.id)") {
                _ = try await world.store.review.undoAdjudication(decisions[0].id, by: world.expert, at: World.now)
            }
            try await world.undo(settled.action.id)
            #expect(try await world.details().map(\.task.state) == [.contested, .open, .open, .open])
            #expect(try await world.store.versions.adjudications(of: version.id, tasks: world.tasks).count == 4)
            await expectRefusal(.conflict, mentioning: "already") { try await world.undo(settled.action.id) }
            #expect(try await world.store.audit.verifyAudit().faults.isEmpty)
        }
    }

    @Test("Erasing a group's tasks also erases the expert's label", arguments: Database.variants)
    func erased(database: Database) async throws {
        try await world(database) { world in
            let project = world.world.project.id
            let group = try await world.propose([world.tasks])[0]
            _ = try await world.act(group, .confirm)
            _ = try await world.act(group, .settle("x", errors: ["wrong label"]))
            let source = try #require(try await world.store.sources.all(in: project).first)
            let erasure = try await world.store.erasure.erase(
                .source(source.id), in: project, by: world.expert, at: World.now)
            #expect(erasure.chunks == 4)
            #expect(try await world.details().isEmpty)
            let acts = try await world.store.review.groupActions(
                in: project, for: Viewer(world.expert, at: World.now), limit: 10)
            #expect(acts.map(\.label) == ["", nil])
            #expect(acts.map(\.taskCount) == [0, 0])
        }
    }

    @Test("Undoing a label serves each task again once", arguments: Database.variants)
    func askAgain(database: Database) async throws {
        try await world(database) { world in
            let group = try await world.propose([world.tasks])[0]
            _ = try await world.act(group, .confirm)
            let settled = try await world.act(group, .settle("y", errors: []))
            try await world.undo(settled.action.id)
            for person in world.world.people {
                var seen: Set<TaskID> = []
                while let served = try await world.world.serve(person) {
                    #expect(seen.insert(served.task.id).inserted)
                    _ = try await world.store.labeling.submit(
                        served.assignment.id, by: person.id, answer: "y", at: World.now)
                }
            }
            #expect(try await world.details().map(\.task.state) == [.contested, .contested, .settled, .settled])
            #expect(try await world.details()[2].consensus?.method == "quorum")
        }
    }

    @Test("Groups support remove, split, merge and dissolve", arguments: Database.variants)
    func membership(database: Database) async throws {
        try await world(database) { world in
            let tasks = world.tasks
            let group = try await world.propose([tasks])[0]
            _ = try await world.act(group, .confirm)
            #expect(try await world.act(group, .remove([tasks[0]])).group.taskCount == 3)
            let split = try await world.act(group, .split([tasks[1]]))
            let created = try #require(split.newGroup)
            #expect(try await world.members(created) == [tasks[1]])
            #expect(try await world.groups() == [group: .confirmed, created: .proposed])
            let merged = try await world.act(group, .merge([created]))
            #expect(merged.group.state == .proposed, "the changed group must be confirmed again")
            #expect(try await world.groups() == [group: .proposed])
            #expect(try await world.members(group) == Array(tasks[1...]))
            await expectRefusal(.conflict, mentioning: "came after") { try await world.undo(split.action.id) }
            try await world.undo(merged.action.id)
            #expect(try await world.groups() == [group: .confirmed, created: .proposed])
            try await world.undo(split.action.id)
            #expect(try await world.groups() == [group: .confirmed])
            _ = try await world.act(group, .dissolve)
            #expect(try await world.groups().isEmpty)
            let found = try await world.store.review.groupCandidates(in: world.world.project.id, by: .text, limit: 9)
            #expect(found.map(\.task) == tasks)
        }
    }

    @Test("Invalid actions are rejected with a reason", arguments: Database.variants)
    func refusals(database: Database) async throws {
        try await world(database) { world in
            let groups = try await world.propose([Array(world.tasks[..<2]), Array(world.tasks[2...])])
            let (group, other) = (groups[0], groups[1])
            await expectRefusal(.invalid, mentioning: "whole group") {
                _ = try await world.act(group, .remove(Array(world.tasks[..<2])))
            }
            await expectRefusal(.invalid, mentioning: "not in this group") {
                _ = try await world.act(group, .split([world.tasks[3]]))
            }
            await expectRefusal(.invalid, mentioning: "No task") { _ = try await world.act(group, .remove([])) }
            await expectRefusal(.invalid, mentioning: "other groups") {
                _ = try await world.act(group, .merge([group]))
            }
            await expectRefusal(.notFound) { _ = try await world.act(group, .merge([TaskGroupID(999)])) }
            await expectRefusal(.conflict, mentioning: "since you loaded it") {
                _ = try await world.store.review.applyGroupAction(
                    to: group, in: world.world.project.id, by: world.expert, GroupAction(.confirm, revision: 7),
                    at: World.now)
            }
            _ = try await world.act(group, .confirm)
            await expectRefusal(.conflict, mentioning: "already") { _ = try await world.act(group, .confirm) }
            await expectRefusal(.invalid, mentioning: "does not accept") {
                _ = try await world.act(group, .settle("neither", errors: []))
            }
            await expectRefusal(.invalid, mentioning: "kind of error") {
                _ = try await world.act(group, .settle("x", errors: ["bad luck"]))
            }
            #expect(try await world.details().allSatisfy { $0.consensus == nil })
            // A removed task cannot be put back after it joined another group.
            let dissolved = try await world.act(group, .dissolve)
            _ = try await world.propose([Array(world.tasks[..<2])])
            await expectRefusal(.conflict, mentioning: "is now in") { try await world.undo(dissolved.action.id) }
            #expect(try await world.propose([world.tasks]).isEmpty, "a task is in one group")
            _ = try await world.act(other, .confirm)
        }
    }

    @Test("Two required experts must give the group the same label", arguments: Database.variants)
    func twoExperts(database: Database) async throws {
        try await world(database, experts: 2) { world in
            let second = try await world.store.accounts.createUser(
                name: "Grace", passwordHash: "hash", role: .admin, by: world.expert, at: World.now)
            // The others stay open for annotators.
            for person in world.world.people[2...] { while try await world.world.answer(person, "x") != nil {} }
            let contested = try await world.details().filter { $0.task.state == .contested }.map(\.task.id)
            try #require(contested.count == 1)
            let group = try await world.propose([world.tasks])
            #expect(group.isEmpty, "three of four are settled by now")
            let more = try await world.contest(2)
            let alike = try await world.propose([contested + more])[0]
            _ = try await world.act(alike, .confirm)
            let first = try await world.act(alike, .settle("x", errors: []))
            #expect(first.group.state == .confirmed && first.action.taskCount == 3)
            #expect(try await world.details(contested + more).allSatisfy { $0.task.state == .contested })
            await expectRefusal(.conflict, mentioning: "your label") {
                _ = try await world.act(alike, .settle("y", errors: []))
            }
            let outcome = try await world.act(alike, .settle("x", errors: []), by: second.id)
            #expect(outcome.group.state == .settled)
            #expect(try await world.details(contested + more).allSatisfy { $0.task.state == .settled })
            await expectRefusal(.conflict, mentioning: "came after") { try await world.undo(first.action.id) }
            try await world.undo(outcome.action.id)
            #expect(try await world.details(contested + more).allSatisfy { $0.task.state == .contested })
        }
    }

    @Test("Undoing a group's label keeps a label that enough other experts gave", arguments: Database.variants)
    func supportedLabel(database: Database) async throws {
        try await world(database, experts: 2) { world in
            let group = try await world.propose([try await world.contest(2)])[0]
            _ = try await world.act(group, .confirm)
            let given = try await world.act(group, .settle("x", errors: []))
            let task = try await world.members(group)[0]
            for name in ["Grace", "Mary"] {
                let expert = try await world.store.accounts.createUser(
                    name: name, passwordHash: "hash", role: .admin, by: world.expert, at: World.now)
                _ = try await world.store.review.adjudicate(
                    task, by: expert.id, AdjudicationInput(.write("y")), at: World.now)
            }
            try await world.undo(given.action.id)
            let after = try #require(try await world.details([task]).first)
            #expect(after.task.state == .settled && after.consensus?.label == "y")
        }
    }

    @Test("A task is represented by its most frequent answer", arguments: Database.variants)
    func leadingAnswers(database: Database) async throws {
        try await database.withStore { store in
            let world = try await World.make(in: store, policy: "3/4", chunks: 2)
            for (person, answer) in zip(world.people, ["Hello there", "one two", "hello, there!"]) {
                try await world.answer(person, answer)
            }
            let found = try await store.review.groupCandidates(in: world.project.id, by: .answer, limit: 9)
            #expect(found == [GroupCandidate(task: world.tasks[0].id, text: "Hello there")])
            #expect(try await store.review.groupCandidates(in: world.project.id, by: .text, limit: 9).isEmpty)
        }
    }

    /// Applies sixty random actions, undoing some immediately and the rest at the end.
    @Test("Undoing any sequence of actions restores every state", arguments: Database.variants, [1, 2])
    func undoing(database: Database, seed: UInt64) async throws {
        try await world(database, tasks: 12) { world in
            _ = try await world.propose([Array(world.tasks[..<5]), Array(world.tasks[5..<8]), Array(world.tasks[8...])])
            var source = SplitMix64(seed: seed)
            var past: [(act: GroupActionID, before: GroupWorld.Snapshot)] = []
            var done: [GroupActionRecord.Action: Int] = [:]
            for _ in 0..<60 {
                let before = try await world.snapshot()
                if let last = past.last, Int.random(in: 0..<4, using: &source) == 0 {
                    try await world.undo(last.act)
                    #expect(try await world.snapshot() == last.before, "seed \(seed)")
                    past.removeLast()
                } else if let act = try await world.actAtRandom(&source) {
                    past.append((act.id, before))
                    done[act.action, default: 0] += 1
                }
            }
            #expect(done.count >= 4, "the random run must cover most actions: \(done)")
            for step in past.reversed() {
                try await world.undo(step.act)
                #expect(try await world.snapshot() == step.before, "seed \(seed)")
            }
            #expect(try await world.store.audit.verifyAudit().faults.isEmpty)
        }
    }
}
