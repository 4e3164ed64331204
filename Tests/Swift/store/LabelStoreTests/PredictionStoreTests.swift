import LabelStore
import QuorumCore
import ServiceRecords
import Testing

/// Prefilling answers with predictions, accepting them as labels, and comparing them with human labels.
@Suite("Predictions")
struct PredictionStoreTests {
    /// A project whose items are all predicted to be `x`, with scores that decrease from 1 in steps of 0.01.
    private func withPredictions(
        _ database: Database, items: Int, policy: String = "1/1", prefill: Bool = false,
        _ body: (World) async throws -> Void
    ) async throws {
        try await database.withStore { store in
            let world = try await World.make(
                in: store, policy: policy, kind: .classification, labels: ["x", "y"], people: 3, sources: 0,
                dispatch: DispatchPolicy(showsPredictions: prefill))
            let file = ImportFile(name: "items.csv", sha256: String(repeating: "a", count: 64), bytes: 1)
            _ = try await store.sources.add(
                (0..<items).map { row in
                    ImportedItem(
                        row: row, reference: .item("\(row)"),
                        content: ImportedContent(text: "Text \(row)", group: "\(row)"),
                        predictions: [
                            NewPrediction(
                                model: "m", label: "x", score: max(0, 1 - Double(row) / 100),
                                uncertainty: PredictionUncertainty(entropy: 0.5, margin: 0.5))
                        ])
                }, from: file, to: world.project.id, by: nil, at: World.now)
            try await body(world)
        }
    }

    private func accept(_ world: World, from threshold: Double, checked: Double) async throws -> Acceptance {
        try await world.store.models.accept(
            AcceptanceRule(model: "m", threshold: threshold, checkedShare: checked, seed: 3), in: world.project.id,
            by: world.admin.id, at: World.now)
    }

    private func tasks(of world: World) async throws -> [TaskDetail] {
        try await world.store.review.tasks(in: world.project.id, state: nil, after: nil, limit: 500)
    }

    @Test("Confident predictions become labels, except for the spot-check sample", arguments: Database.variants)
    func acceptance(database: Database) async throws {
        try await withPredictions(database, items: 60) { world in
            // The first task is already started.
            let begun = try #require(try await world.serve(world.people[0]))
            let done = try await accept(world, from: 0.505, checked: 0.2)
            #expect(done.accepted + done.checked == 49)
            #expect(done.checked > 0)
            var tasks = try await tasks(of: world)
            #expect(tasks[0].task.state == .open)
            for task in tasks where task.task.state == .settled {
                #expect(task.consensus?.method == "prediction")
                #expect(task.consensus?.label == "x")
                #expect(task.consensus?.votes == 0)
            }
            #expect(tasks.count { $0.task.state == .settled } == done.accepted)
            #expect(tasks[50...].allSatisfy { $0.task.state == .open })
            // A second acceptance leaves the sampled tasks alone.
            let again = try await accept(world, from: 0.505, checked: 0)
            #expect((again.accepted, again.checked) == (0, 0))
            _ = try await world.store.labeling.submit(
                begun.assignment.id, by: world.people[0].id, answer: "y", at: World.now)
            while try await world.answer(world.people[0], "y") != nil {}
            tasks = try await self.tasks(of: world)
            #expect(tasks.allSatisfy { $0.task.state == .settled })
            let checked = try #require(try await world.store.models.acceptances(in: world.project.id).last)
            #expect((checked.compared, checked.matched) == (done.checked, 0))
        }
    }

    @Test("Versions mark accepted predictions as such", arguments: Database.variants)
    func versions(database: Database) async throws {
        try await withPredictions(database, items: 10) { world in
            _ = try await accept(world, from: 0, checked: 0)
            let version = try await world.freeze()
            let examples = try await world.store.versions.examples(of: version.id, after: -1, limit: 20)
            #expect(examples.map(\.label.method) == Array(repeating: "prediction", count: 10))
            let stored = try await world.store.versions.predictions(of: version.id, tasks: examples.map(\.label.task))
            #expect(stored.map(\.model) == Array(repeating: "m", count: 10))
            #expect(try await world.store.versions.votes(of: version.id, after: nil, limit: 10).isEmpty)
        }
    }

    @Test("An acceptance can be undone once", arguments: Database.variants)
    func undo(database: Database) async throws {
        try await withPredictions(database, items: 8, policy: "2/3") { world in
            let done = try await accept(world, from: 0, checked: 0)
            #expect(try await world.serve(world.people[0]) == nil)
            let undone = try await world.store.models.undoAcceptance(
                done.id, in: world.project.id, by: world.admin.id, at: World.now)
            #expect(undone.accepted == 0)
            #expect(try await tasks(of: world).allSatisfy { $0.task.state == .open && $0.consensus == nil })
            await expectRefusal(.conflict) {
                _ = try await world.store.models.undoAcceptance(
                    done.id, in: world.project.id, by: world.admin.id, at: World.now)
            }
            try await world.settleAll(with: "x")
            #expect(try await tasks(of: world).allSatisfy { $0.consensus?.method == "quorum" })
            #expect(try await world.store.audit.verifyAudit().faults.isEmpty)
        }
    }

    @Test("Prefilled answers record their prediction", arguments: Database.variants)
    func suggestions(database: Database) async throws {
        try await withPredictions(database, items: 2, policy: "2/3", prefill: true) { world in
            let served = try #require(try await world.serve(world.people[0]))
            #expect(served.suggestion?.label == "x")
            _ = try await world.store.labeling.submit(
                served.assignment.id, by: world.people[0].id, answer: "x", at: World.now)
            let other = try #require(try await world.serve(world.people[1]))
            _ = try await world.store.labeling.submit(
                other.assignment.id, by: world.people[1].id, answer: "y", at: World.now)
            let answers = try await tasks(of: world)[0].annotations
            #expect(answers.map(\.suggestedKey) == ["x", "x"])
            #expect(answers.map(\.key) == ["x", "y"])
        }
        try await withPredictions(database, items: 1) { world in
            let served = try await world.serve(world.people[0])
            #expect(served?.suggestion == nil)
        }
    }

    @Test("Predictions are compared with human labels only", arguments: Database.variants)
    func judged(database: Database) async throws {
        try await withPredictions(database, items: 4) { world in
            _ = try await accept(world, from: 0.985, checked: 0)
            while try await world.answer(world.people[0], "y") != nil {}
            var judged: [EvaluatedPrediction] = []
            var last: ChunkID?
            repeat {
                let page = try await world.store.statistics.evaluatedPredictions(
                    in: world.project.id, after: last, limit: 3)
                judged += page.predictions
                last = page.next
            } while last != nil
            #expect(judged.map(\.label) == [nil, nil, "y", "y"])
            #expect(judged.map(\.key) == ["x", "x", "x", "x"])
            #expect(judged.allSatisfy { $0.createdAt == World.now && $0.score != nil })
        }
    }

    @Test("Undoing keeps the answers received in the meantime", arguments: Database.variants)
    func undoAfterAnswers(database: Database) async throws {
        try await withPredictions(database, items: 3, policy: "2/3") { world in
            let done = try await accept(world, from: 0, checked: 0)
            let file = ImportFile(name: "past.csv", sha256: String(repeating: "c", count: 64), bytes: 1)
            func past(_ item: Int, by people: ArraySlice<User>) -> ImportedItem {
                ImportedItem(
                    row: item, reference: .item("\(item)"), content: nil,
                    annotations: people.map { ImportedAnnotation(annotator: $0.name, answer: "y") })
            }
            for person in world.people {
                _ = try await world.store.accounts.addMember(
                    named: person.name, to: world.project.id, as: .annotator, by: world.admin.id, at: World.now)
            }
            _ = try await world.store.sources.add(
                [past(0, by: world.people[..<2]), past(1, by: world.people[..<1])], from: file, to: world.project.id,
                by: nil, at: World.now)
            _ = try await world.store.models.undoAcceptance(
                done.id, in: world.project.id, by: world.admin.id, at: World.now)
            #expect(try await tasks(of: world).map(\.task.state) == [.settled, .open, .open])
            #expect(try await tasks(of: world)[0].consensus?.label == "y")
            // The other tasks are served again.
            for person in world.people { while try await world.answer(person, "y") != nil {} }
            #expect(try await tasks(of: world).map(\.task.state) == [.settled, .settled, .settled])
            #expect(try await world.store.audit.verifyAudit().faults.isEmpty)
        }
    }

    @Test("Undoing a running acceptance leaves no labels", arguments: Database.variants)
    func concurrentUndo(database: Database) async throws {
        // More than two pages, so that accepting and undoing overlap.
        try await withPredictions(database, items: 5000) { world in
            async let accepted = accept(world, from: 0, checked: 0)
            var id: AcceptanceID?
            while id == nil { id = try await world.store.models.acceptances(in: world.project.id).first?.id }
            _ = try await world.store.models.undoAcceptance(
                try #require(id), in: world.project.id, by: world.admin.id, at: World.now)
            _ = try await accepted
            let progress = try await world.store.statistics.progress(of: world.project.id)
            #expect(progress.tasks == [.open: 5000])
        }
    }
}
