import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Dispatch matches a reference model under random schedules")
struct DispatchModelTests {
    @Test(
        "Claims, heartbeats, answers, skips, expiries and restarts", .timeLimit(.minutes(15)),
        arguments: Database.available, [UInt64](1...4))
    func randomSchedule(database: Database, seed: UInt64) async throws {
        try await database.withLocation { location in
            var schedule = try await Schedule(seed: seed, location: location)
            for _ in 0..<250 { try await schedule.step() }
            try await schedule.compare()
            try await schedule.finish()
        }
    }
}

/// Performs random annotator actions and checks each outcome against the model.
private struct Schedule {
    private static let lease = Duration.seconds(60)

    private let location: StoreLocation
    private var random: SplitMix64
    private var store: LabelStore
    private var world: World
    private var model: DispatchModel
    private var now = World.now
    /// Every assignment served so far.
    private var assignments: [(person: UserID, task: TaskID, assignment: AssignmentID)] = []

    init(seed: UInt64, location: StoreLocation) async throws {
        self.location = location
        random = SplitMix64(seed: seed)
        store = try await LabelStore.open(location)
        let maxAnswers = Int.random(in: 1...4, using: &random)
        let agree = Int.random(in: 1...maxAnswers, using: &random)
        world = try await World.make(
            in: store, policy: "\(agree)/\(maxAnswers)", people: 5, sources: 2, chunks: 6)
        model = DispatchModel(
            agree: agree, maxAnswers: maxAnswers, tasks: world.tasks.map { DispatchModel.Task(id: $0.id) })
    }

    mutating func step() async throws {
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<45: try await claim()
        case 45..<75: try await submit()
        case 75..<83: try await skip()
        case 83..<91: try await heartbeat()
        case 91..<98: now = now.advanced(by: .seconds(Int.random(in: 1...70, using: &random)))
        default: try await restart()
        }
    }

    private mutating func claim() async throws {
        let person = world.people.randomElement(using: &random)!.id
        let prefetches = Bool.random(using: &random)
        let served = try await store.labeling.serve(
            project: world.project.id, to: person, ServeOptions(lease: Self.lease, taskCount: prefetches ? 2 : 1),
            at: now)
        try verify(served, to: person, prefetches: prefetches)
    }

    /// Checks the served tasks against those that the model allows.
    ///
    /// - Parameter isExhaustive: Whether serving fewer tasks than requested must mean that no more are available.
    private mutating func verify(
        _ served: [ServedTask], to person: UserID, prefetches: Bool, isExhaustive: Bool = true
    ) throws {
        model.expire(at: now, asking: person)
        model.extend(person, until: now.advanced(by: Self.lease))
        let requested = prefetches ? 2 : 1
        #expect(served.count <= requested)
        #expect(Set(served.map(\.task.id)).count == served.count)
        // Existing leases are kept.
        let held = model.held(by: person)
        #expect(held.filter { id in served.contains { $0.task.id == id } }.count == min(held.count, requested))
        for task in served where !held.contains(task.task.id) {
            let index = model.index(of: task.task.id)
            let eligible = model.tasks.filter { model.canAssign(person, $0) }
            #expect(eligible.contains { $0.id == task.task.id })
            if !model.tasks[index].isStarted {
                let hasStartedTask = eligible.contains { $0.isStarted }
                #expect(!hasStartedTask)
                #expect(eligible.first?.id == task.task.id)
            }
            model.tasks[index].people[person] = .live(
                until: task.assignment.expiresAt, assignment: task.assignment.id)
            assignments.append((person, task.task.id, task.assignment.id))
        }
        if isExhaustive, served.count < requested { #expect(!model.tasks.contains { model.canAssign(person, $0) }) }
    }

    private mutating func submit() async throws {
        guard let (person, task, assignment) = assignments.randomElement(using: &random) else { return }
        let answer = ["a", "b", "c"].randomElement(using: &random)!
        let takesNext = Bool.random(using: &random)
        let prefetches = Bool.random(using: &random)
        let serving = takesNext ? ServeOptions(lease: Self.lease, taskCount: prefetches ? 2 : 1) : nil
        let index = model.index(of: task)
        let accepts: Bool
        if case .answered(let before) = model.tasks[index].people[person] {
            accepts = before == answer
        } else {
            accepts = model.acceptsRequest(from: person, model.tasks[index])
        }
        do {
            let submission = try await store.labeling.submit(
                assignment, by: person, answer: answer, serving: serving, at: now)
            #expect(accepts, "an answer to task \(task) was accepted")
            if case .answered = model.tasks[index].people[person] {} else { model.tasks[index].answers.append(answer) }
            model.tasks[index].people[person] = .answered(answer)
            #expect(submission.taskState == model.verdict(model.tasks[index]).state)
            // Serving after a submission skips locked tasks, so more may be available.
            if takesNext, !submission.served.isEmpty {
                try verify(submission.served, to: person, prefetches: prefetches, isExhaustive: false)
            }
            if takesNext { try await claim(for: person, prefetches: prefetches) }
        } catch let error as StoreError {
            #expect(!accepts, "an answer to task \(task) was refused: \(error.message)")
        }
    }

    private mutating func claim(for person: UserID, prefetches: Bool) async throws {
        let served = try await store.labeling.serve(
            project: world.project.id, to: person, ServeOptions(lease: Self.lease, taskCount: prefetches ? 2 : 1),
            at: now)
        try verify(served, to: person, prefetches: prefetches)
    }

    private mutating func skip() async throws {
        guard let (person, task, assignment) = assignments.randomElement(using: &random) else { return }
        let index = model.index(of: task)
        do {
            try await store.labeling.skip(assignment, by: person, at: now)
            if case .answered = model.tasks[index].people[person] { Issue.record("an answered task was skipped") }
            model.tasks[index].people[person] = .skipped
        } catch {
            #expect(error.code == .conflict)
            guard case .answered = model.tasks[index].people[person] else {
                Issue.record("a skip was refused: \(error.message)")
                return
            }
        }
    }

    private mutating func heartbeat() async throws {
        guard let (person, task, assignment) = assignments.randomElement(using: &random) else { return }
        let index = model.index(of: task)
        let accepts = model.acceptsRequest(from: person, model.tasks[index])
        do {
            let renewed = try await store.labeling.renew(assignment, by: person, lease: Self.lease, at: now)
            #expect(accepts, "a heartbeat for task \(task) was accepted")
            model.tasks[index].people[person] = .live(until: renewed.expiresAt, assignment: assignment)
            model.extend(person, until: renewed.expiresAt)
        } catch {
            #expect(!accepts, "a heartbeat for task \(task) was refused: \(error.message)")
        }
    }

    /// Reopens the store, dropping all in-memory state.
    private mutating func restart() async throws {
        await store.close()
        store = try await LabelStore.open(location)
        world = World(
            store: store, admin: world.admin, project: world.project, people: world.people, tasks: world.tasks)
    }

    /// Checks that every answer is stored once and in order, and that task states match the answers.
    func compare() async throws {
        for detail in try await store.review.tasks(in: world.project.id, state: nil, after: nil, limit: 100) {
            let task = model.tasks[model.index(of: detail.task.id)]
            #expect(detail.annotations.map(\.answer) == task.answers)
            #expect(detail.task.state == model.verdict(task).state)
            #expect(detail.annotations.count <= model.maxAnswers)
            #expect(Set(detail.annotations.map(\.annotator)).count == detail.annotations.count)
        }
        #expect(try await store.audit.verifyAudit().faults.isEmpty)
    }

    func finish() async throws { await store.close() }
}
