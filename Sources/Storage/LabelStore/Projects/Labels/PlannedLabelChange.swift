internal import QuorumCore
internal import ServiceRecords

/// A valid change to the labels of one question, and what it leads to. Those of a form have their qualified names.
struct PlannedLabelChange {
    let change: LabelChange
    /// In a tree, it changes other labels too.
    private let steps: [LabelChange]
    /// Whether answers that differed may now agree.
    let merges: Bool
    let labels: ProjectLabels
    /// With the new labels, also in its conditions.
    let project: Project

    var subjects: Set<String> { Set(steps.flatMap(\.subjects)) }
    var successors: [String: String] { LabelChange.successors(of: steps) }

    /// - Throws: `.invalid` for an impossible change.
    init(
        _ change: LabelChange, to name: String?, of project: Project, from before: ProjectLabels, at: Timestamp
    ) throws(StoreError) {
        let question = try project.votedQuestion(named: name)
        var form = project.form
        guard question.hasLabels else {
            throw StoreError(.invalid, "The question \"\(question.name)\" has no labels to change.", field: "question")
        }
        let old = before.named(by: question.unqualified)
        let isTree = question.matching.match == .path
        let steps = isTree ? try change.steps(inTree: old) : [change]
        let new = try old.applying(steps, kind: question.kind, limits: isTree ? .tree : .list, at: at)
        if isTree { try new.requireTree() }
        for (index, other) in form.questions.enumerated() {
            if other.name == question.name { form.questions[index].labels = new.current }
            guard let listed = other.when[question.name] else { continue }
            form.questions[index].when[question.name] =
                try Self.condition(Set(listed), of: other.name, after: steps, from: old, to: new, isTree: isTree)
        }
        var after = before.named { question.unqualified($0) == nil ? $0 : nil }
        let own = new.named { question.qualified($0) }
        after.current = form.labels
        after.retired.merge(own.retired) { $1 }
        after.successors.merge(own.successors) { $1 }
        var changed = project
        changed.form = form
        self.change = change.named(by: question.qualified)
        self.steps = steps.map { $0.named(by: question.qualified) }
        self.merges = change.merges || isTree && change.movesInTree
        self.labels = after
        self.project = changed
    }

    /// What a question's `when` lists after the change. It must hold for exactly the answers that it held for.
    private static func condition(
        _ listed: Set<String>, of question: String, after steps: [LabelChange], from old: ProjectLabels,
        to new: ProjectLabels, isTree: Bool
    ) throws(StoreError) -> [String] {
        func holds(_ values: Set<String>, for label: String) -> Bool {
            !values.isDisjoint(with: isTree ? LabelPath.nodes(to: label) : [label])
        }
        let successors = LabelChange.successors(of: steps)
        let renamed = Set(listed.map { successors[$0] ?? $0 })
        guard old.all.allSatisfy({ holds(listed, for: $0) == holds(renamed, for: successors[$0] ?? $0) }) else {
            throw StoreError(
                .invalid, "\"\(question)\" is asked after only some of these labels, so they cannot be merged.",
                field: "labels")
        }
        if let retired = renamed.subtracting(new.current).min() {
            throw StoreError(
                .invalid, "\"\(question)\" is asked after \"\(retired)\", so that label cannot be retired.",
                field: "labels")
        }
        return new.current.filter { renamed.contains($0) }
    }
}

extension ProjectLabels {
    /// The labels that get a name, under that name.
    fileprivate func named(by name: (String) -> String?) -> ProjectLabels {
        var result = ProjectLabels()
        result.current = current.compactMap(name)
        for (label, since) in retired { if let label = name(label) { result.retired[label] = since } }
        for (label, next) in successors { if let label = name(label) { result.successors[label] = name(next) } }
        return result
    }
}

extension LabelChange {
    fileprivate func named(by name: (String) -> String) -> LabelChange {
        switch self {
        case .add(let labels): .add(labels.map(name))
        case .reorder(let labels): .reorder(labels.map(name))
        case .rename(let label, let target): .rename(name(label), to: name(target))
        case .merge(let labels, let target): .merge(labels.map(name), into: name(target))
        case .retire(let labels): .retire(labels.map(name))
        case .restore(let labels): .restore(labels.map(name))
        }
    }
}
