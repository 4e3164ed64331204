import LabelStore
import QuorumCore
import Testing

/// Annotator actions.
extension RandomHistory {
    mutating func serve() async throws -> String {
        let person = world.people.randomElement(using: &random)!.id
        let isAhead = Bool.random(using: &random)
        let isPaused = model.paused.contains(person)
        let served: [ServedTask]
        do {
            served = try await store.labeling.serve(
                project: world.project.id, to: person, ServeOptions(lease: World.lease, taskCount: isAhead ? 2 : 1),
                at: now)
        } catch {
            #expect(isPaused && error.code == .forbidden, "\(error.message)")
            return "nothing served"
        }
        #expect(!isPaused)
        for index in model.tasks.indices {
            model.tasks[index].holders = model.tasks[index].holders.filter { $0.value > now }
        }
        model.update()
        for index in model.tasks.indices where model.tasks[index].holders[person] != nil {
            let isOpen = model.state(model.tasks[index]) == .open
            model.tasks[index].holders[person] = isOpen ? now.advanced(by: World.lease) : nil
        }
        model.update()
        for task in served {
            let index = try #require(model.index(of: task.task.id))
            assignments.append((person, task.task.id, task.assignment.id))
            guard model.tasks[index].holders[person] == nil else { continue }
            #expect(model.tasks[index].holders.count < model.wanted(model.tasks[index]) ?? 0)
            #expect(!model.tasks[index].skipped.contains(person) && !model.tasks[index].readers.contains(person))
            #expect(!model.tasks[index].answers.contains { $0.person == person })
            #expect(model.tasks[index].hasRecording)
            model.tasks[index].holders[person] = task.assignment.expiresAt
        }
        return "\(person) is served \(served.map(\.task.id))"
    }

    mutating func submit() async throws -> String {
        // Usually a current lease, sometimes one that has ended.
        let held = assignments.suffix(60).filter { entry in
            model.index(of: entry.task).map { model.tasks[$0].holders[entry.person] != nil } ?? false
        }
        let from = Int.random(in: 0..<6, using: &random) == 0 ? assignments : held
        guard let (person, task, assignment) = from.randomElement(using: &random) else { return "no answer" }
        guard let index = model.index(of: task) else { return "an erased task" }
        let isTaken = model.acceptsAnswer(model.tasks[index], from: person)
        let answer = Self.labels.randomElement(using: &random)!
        do {
            _ = try await store.labeling.submit(assignment, by: person, answer: answer, at: now)
        } catch {
            #expect(error.isClientError, "\(error.message)")
            #expect(!isTaken, "task \(task) rejected an answer from \(person): \(error.message)")
            return "\(person) answers \(task) in vain"
        }
        if model.tasks[index].answers.contains(where: { $0.person == person }) { return "\(person) answers again" }
        #expect(isTaken, "task \(task) accepted an answer from \(person)")
        add(answer, of: person, to: index)
        return "\(person) answers \(task) with \(answer)"
    }

    mutating func add(_ answer: String, of person: UserID, to index: Int) {
        model.tasks[index].holders[person] = nil
        model.tasks[index].answers.append(.init(person: person, answer: answer))
        model.update()
    }

    mutating func skip() async throws -> String {
        guard let (person, task, assignment) = assignments.randomElement(using: &random),
            let index = model.index(of: task)
        else { return "nothing skipped" }
        try await store.labeling.skip(assignment, by: person, at: now)
        model.tasks[index].holders[person] = nil
        model.tasks[index].skipped.insert(person)
        model.update()
        return "\(person) skips \(task)"
    }

    mutating func viewAnswers() async throws -> String {
        let person = world.people.randomElement(using: &random)!.id
        let index = model.tasks.indices.randomElement(using: &random)!
        let detail = try await store.review.task(model.tasks[index].id, for: Viewer(person, at: now))
        guard !model.tasks[index].answers.isEmpty || model.tasks[index].label != nil else { return "nothing to see" }
        if !model.tasks[index].isGold { model.tasks[index].holders[person] = nil }
        model.tasks[index].readers.insert(person)
        model.update()
        return "\(person) looks at the answers to \(detail.task.id)"
    }

    mutating func importAnswer() async throws -> String {
        let person = world.people.randomElement(using: &random)!
        let index = model.tasks.indices.randomElement(using: &random)!
        let answer = Self.labels.randomElement(using: &random)!
        let counts = try await add([
            ImportedItem(
                row: 0, reference: .task(model.tasks[index].id), content: nil,
                annotations: [ImportedAnnotation(annotator: person.name, answer: answer)])
        ])
        if counts.annotations == 1 { add(answer, of: person.id, to: index) }
        return "\(person.id) has answered \(model.tasks[index].id) with \(answer) elsewhere"
    }

    func add(_ items: [ImportedItem]) async throws -> ImportCounts {
        try await store.sources.add(
            items, from: ImportFile(name: "rows.csv", sha256: String(repeating: "f", count: 64), bytes: 1),
            to: world.project.id, by: world.admin.id, at: now)
    }
}
