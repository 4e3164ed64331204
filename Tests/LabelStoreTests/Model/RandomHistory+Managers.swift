import LabelStore
import QuorumCore
import Testing

/// Manager actions.
extension RandomHistory {
    mutating func pauseOrResume() async throws -> String {
        let person = world.people.randomElement(using: &random)!.id
        let (project, governed) = (world.project.id, ProjectRole.owner.assignableRoles)
        if model.paused.contains(person) {
            try await store.labeling.resume(
                annotator: person, in: project, manageableRoles: governed, by: world.admin.id, at: now)
        } else {
            guard model.paused.count < 2 else { return "enough are paused" }
            try await store.labeling.pause(person, in: project, manageableRoles: governed, by: world.admin.id, at: now)
        }
        togglePause(of: person)
        backup?.pauseChanges.append(person)
        return model.paused.contains(person) ? "\(person) is paused" : "\(person) goes on"
    }

    /// Changes only the model.
    mutating func togglePause(of person: UserID) {
        if model.paused.remove(person) == nil {
            model.paused.insert(person)
            for index in model.tasks.indices { model.tasks[index].holders[person] = nil }
        }
        model.update()
    }

    mutating func changeSettings() async throws -> String {
        let before = try await store.projects.project(world.project.id)
        let agree = [1, 2, 2, 2, 3, 3].randomElement(using: &random)!
        let maxAnswers = agree + Int.random(in: 0...2, using: &random)
        let experts = Int.random(in: 1...2, using: &random)
        let after = Project(
            id: before.id, name: before.name, kind: before.kind, guidelines: "By \(agree) of \(maxAnswers).",
            labels: before.labels,
            scale: before.scale, policy: try QuorumPolicy(agree: agree, max: maxAnswers), chunking: before.chunking,
            dispatch: before.dispatch,
            adjudication: AdjudicationPolicy(experts: experts, errorKinds: before.adjudication.errorKinds),
            gold: before.gold, createdAt: before.createdAt)
        _ = try await store.projects.editProject(from: before, to: after, detail: "", by: world.admin.id, at: now)
        (model.agree, model.maxAnswers, model.experts) = (agree, maxAnswers, experts)
        model.update()
        return "\(agree)/\(maxAnswers) with \(experts) experts"
    }

    mutating func accept() async throws -> String {
        let rule = AcceptanceRule(
            model: "m", threshold: 0.4 + 0.6 * random.unit(), checkedShare: 0.2, seed: random.next())
        let done = try await store.models.accept(rule, in: world.project.id, by: world.admin.id, at: now)
        var accepted = 0
        for detail in try await store.review.tasks(in: world.project.id, state: .settled, after: nil, limit: 10_000)
        where detail.consensus?.method == ConsensusLabel.predicted {
            let index = try #require(model.index(of: detail.task.id))
            guard model.tasks[index].label == nil else { continue }
            #expect(model.state(model.tasks[index]) == .open && model.tasks[index].answers.isEmpty)
            model.tasks[index].label = .model(done.id)
            accepted += 1
        }
        #expect(accepted == done.accepted)
        return "\(accepted) predictions are accepted"
    }

    mutating func undoAcceptance() async throws -> String {
        let all = try await store.models.acceptances(in: world.project.id)
        guard let act = all.filter({ $0.undoneAt == nil }).randomElement(using: &random) else { return "none" }
        _ = try await store.models.undoAcceptance(act.id, in: world.project.id, by: world.admin.id, at: now)
        for index in model.tasks.indices where model.tasks[index].label == .model(act.id) {
            model.tasks[index].label = nil
        }
        model.update()
        return "acceptance \(act.id) is taken back"
    }

    mutating func makeGold() async throws -> String {
        let index = model.tasks.indices.randomElement(using: &random)!
        let label = Self.labels.randomElement(using: &random)!
        _ = try await add([
            ImportedItem(row: 0, reference: .task(model.tasks[index].id), content: nil, gold: label)
        ])
        model.tasks[index].label = .gold(label)
        model.tasks[index].isDiscarded = false
        model.update()
        model.tasks[index].holders = [:]
        return "\(model.tasks[index].id) is gold"
    }

    mutating func retain() async throws -> String {
        now = now.advanced(by: .seconds(31 * 86_400))
        let expired = try await store.erasure.expiredSources(of: world.project.id, at: now).map(\.source.id)
        _ = try await store.erasure.applyRetention(at: now)
        for index in model.tasks.indices where expired.contains(model.tasks[index].source) {
            #expect(model.tasks[index].isDecided)
            model.tasks[index].hasRecording = false
        }
        try await updateExports(erasing: expired)
        return "the recordings of \(expired) are erased"
    }

    mutating func erase() async throws -> String {
        guard model.tasks.count > 20, let source = model.tasks.randomElement(using: &random)?.source else {
            return "nothing to erase"
        }
        _ = try await store.erasure.erase(.source(source), in: world.project.id, by: world.admin.id, at: now)
        model.tasks.removeAll { $0.source == source }
        try await updateExports(erasing: [source])
        return "source \(source) is erased"
    }

    /// Adds a source whose tasks each have a prediction.
    mutating func addFile() async throws -> String {
        files += 1
        let tasks = try await World.addSource(
            files, chunks: Self.tasksPerFile, to: world.project, in: store, by: world.admin)
        let all = try await store.review.tasks(in: world.project.id, state: nil, after: nil, limit: 10_000)
        for task in tasks {
            let source = try #require(all.first { $0.task.id == task.id }).source.id
            model.tasks.append(.init(id: task.id, source: source))
        }
        model.tasks.sort { $0.id < $1.id }
        _ = try await add(
            tasks.enumerated().map { row, task in
                ImportedItem(
                    row: row, reference: .task(task.id), content: nil,
                    predictions: [
                        NewPrediction(model: "m", label: "x", score: random.unit(), uncertainty: nil)
                    ])
            })
        return "file \(files) comes in"
    }
}
