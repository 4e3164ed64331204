import QuorumCore

/// Changes to labels in a tree, where a node takes its descendants along and needs its ancestors.
extension LabelChange {
    /// The changes of single labels that make up this one.
    func steps(inTree labels: ProjectLabels) throws(StoreError) -> [LabelChange] {
        var known = Set(labels.all)
        let subjects = self.subjects
        switch self {
        case .reorder: return [self]
        case .add(let new):
            known.subtract(new)
            return [
                .add(LabelPath.addingAncestors(to: new, limit: LabelLimits.tree.count).filter { !known.contains($0) })
            ]
        case .retire(let chosen):
            return [
                .retire(chosen + labels.all.filter { !subjects.isDisjoint(with: LabelPath.nodes(to: $0).dropLast()) })
            ]
        case .restore(let chosen):
            return [
                .restore(
                    LabelPath.addingAncestors(to: chosen, limit: known.count).filter {
                        subjects.contains($0) || known.contains($0)
                    })
            ]
        case .rename(_, let target), .merge(_, let target):
            let (moved, ancestors) = (subjects, LabelPath.nodes(to: target).dropLast())
            var steps: [LabelChange] = [self, .add(ancestors.filter { !known.contains($0) })]
            for label in labels.all where !moved.contains(label) {
                guard let root = LabelPath.nodes(to: label).last(where: moved.contains) else { continue }
                let name = target + String(label.unicodeScalars.dropFirst(root.unicodeScalars.count))
                steps.append(known.insert(name).inserted ? .rename(label, to: name) : .merge([label], into: name))
            }
            guard steps.flatMap(\.successors.values).allSatisfy({ moved.isDisjoint(with: LabelPath.nodes(to: $0)) })
            else {
                throw StoreError(.invalid, "A label cannot move below itself; choose another name.", field: "to")
            }
            return steps
        }
    }

    /// Whether a node gets another parent, for which its answers then vote.
    var movesInTree: Bool {
        successors.contains { LabelPath.nodes(to: $0.key).dropLast() != LabelPath.nodes(to: $0.value).dropLast() }
    }
}

extension ProjectLabels {
    /// - Throws: `.invalid` unless the current labels are a tree.
    func requireTree() throws(StoreError) {
        if let label = current.first(where: {
            !LabelPath.isWellFormed($0) || $0.unicodeScalars.count > LabelLimits.tree.length
        }) {
            throw StoreError(
                .invalid,
                "\"\(label)\" is no path of at most \(LabelLimits.tree.length) characters; write one like Fluency/Grammar.",
                field: "labels")
        }
        if let missing = Set(current.flatMap(LabelPath.nodes)).subtracting(current).min() {
            throw StoreError(.invalid, "\"\(missing)\" is a retired label; bring it back instead.", field: "labels")
        }
    }
}
