import LabelStore
import QuorumCore
import Testing

/// Expert actions.
extension RandomHistory {
    mutating func adjudicate() async throws -> String {
        let contested = model.tasks.indices.filter { model.state(model.tasks[$0]) == .contested }
        if contested.isEmpty, Int.random(in: 0..<8, using: &random) > 0 { return try await submit() }
        let index = (contested.isEmpty ? Array(model.tasks.indices) : contested).randomElement(using: &random)!
        let task = model.tasks[index]
        let expert = expertUsers.randomElement(using: &random)!.id
        let label = Self.labels.randomElement(using: &random)!
        let verdict: AdjudicationInput.Verdict =
            switch Int.random(in: 0..<5, using: &random) {
            // The model has no replaced labels. test_random_histories.py discards settled tasks and sends them back.
            case _ where model.state(task) == .settled: .write(label)
            case 0, 1: .write(label)
            case 2: .discard
            case 3: .moreVotes(nil)
            default: .moreVotes(Int.random(in: 1...3, using: &random))
            }
        let done = try await store.review.adjudicate(task.id, by: expert, AdjudicationInput(verdict), at: now)
        #expect(model.state(task) == .contested)
        let id = done.adjudication.id
        switch done.adjudication.action {
        case .decide: model.tasks[index].opinions.append(.init(id: id, expert: expert, label: label))
        case .discard: model.tasks[index].opinions.append(.init(id: id, expert: expert, label: nil))
        case .moreVotes:
            let votes = try #require(done.adjudication.votes)
            model.tasks[index].requests.append(.init(id: id, votes: votes, aside: task.opinions))
            model.tasks[index].opinions = []
        }
        model.update()
        #expect(done.taskState == model.state(model.tasks[index]))
        return "\(expert) says \(verdict) of \(task.id)"
    }

    mutating func undoOpinion() async throws -> String {
        let expert = expertUsers.randomElement(using: &random)!.id
        let all = try await store.review.adjudications(in: world.project.id, by: Viewer(expert, at: now), limit: 30)
        // Prefer the latest decision, because later actions may depend on older ones.
        let standing = all.filter { $0.undoneAt == nil && $0.groupAction == nil }
            .prefix(Bool.random(using: &random) ? 1 : 30)
        guard let act = standing.randomElement(using: &random) else { return "nothing to undo" }
        _ = try await store.review.undoAdjudication(act.id, by: expert, at: now)
        let index = try #require(model.index(of: act.task))
        if let position = model.tasks[index].requests.firstIndex(where: { $0.id == act.id }) {
            let request = model.tasks[index].requests.remove(at: position)
            let present = Set(model.tasks[index].opinions.map(\.expert))
            model.tasks[index].opinions += request.aside.filter { !present.contains($0.expert) }
        }
        retract(of: index) { $0.id == act.id }
        return "\(expert) takes back \(act.action) of \(act.task)"
    }

    /// Removes decisions and everything that depends on them.
    mutating func retract(of index: Int, _ isTakenBack: (HistoryModel.Opinion) -> Bool) {
        for opinion in model.tasks[index].opinions.filter(isTakenBack) {
            if let label = opinion.label {
                if model.tasks[index].label == .experts(label) { model.tasks[index].label = nil }
            } else {
                model.tasks[index].isDiscarded = false
            }
        }
        model.tasks[index].opinions.removeAll(where: isTakenBack)
        model.update()
    }

    mutating func settleGroup() async throws -> String {
        let expert = expertUsers.randomElement(using: &random)!.id
        let project = world.project.id
        var confirmed = try await store.review.groups(in: project, state: .confirmed, after: nil, limit: 10, for: nil)
            .map(
                \.group)
        if confirmed.isEmpty || Bool.random(using: &random) {
            let some = model.tasks.filter { !$0.isDecided }.map(\.id).shuffled(using: &random).prefix(3)
            let created = try await store.review.propose(
                [Array(some)], by: .text, in: project, requestedBy: expert, at: now)
            guard let id = created.first else { return "no group" }
            confirmed = [
                try await store.review.applyGroupAction(
                    to: id, in: project, by: expert, GroupAction(.confirm, revision: 0), at: now
                ).group
            ]
        }
        let group = confirmed.randomElement(using: &random)!
        let members = try await store.review.group(group.id, in: project, after: nil, limit: 1000, for: nil).tasks.map(
            \.task.id)
        let label = Self.labels.randomElement(using: &random)!
        let act = try await store.review.applyGroupAction(
            to: group.id, in: project, by: expert, GroupAction(.settle(label, errors: []), revision: group.revision),
            at: now
        ).action.id
        groupActions.append(act)
        for index in members.compactMap({ model.index(of: $0) }) {
            let task = model.tasks[index]
            let waits = model.state(task) == .contested || model.state(task) == .open && model.experts == 1
            guard waits, !task.opinions.contains(where: { $0.expert == expert }) else { continue }
            model.tasks[index].opinions.append(.init(id: nil, expert: expert, label: label, act: act))
        }
        model.update()
        return "\(expert) settles \(members) as \(label)"
    }

    mutating func undoGroup() async throws -> String {
        guard let act = groupActions.randomElement(using: &random) else { return "no act" }
        let expert = expertUsers.randomElement(using: &random)!.id
        _ = try await store.review.undoGroupAction(act, in: world.project.id, by: expert, at: now)
        groupActions.removeAll { $0 == act }
        for index in model.tasks.indices {
            for position in model.tasks[index].requests.indices {
                model.tasks[index].requests[position].aside.removeAll { $0.act == act }
            }
            retract(of: index) { $0.act == act }
        }
        return "\(expert) takes back act \(act)"
    }
}
