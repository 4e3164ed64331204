internal import QuorumCore

/// A change to a project's labels.
package enum LabelChange: Sendable, Hashable {
    case add([String])
    /// Lists all current labels in their new order.
    case reorder([String])
    case rename(String, to: String)
    /// Replaces labels by one, which may be one of them, another current label or a new one.
    case merge([String], into: String)
    case retire([String])
    /// Makes retired labels available again, after the current ones.
    case restore([String])

    /// The maximum number of labels that can be chosen.
    package static let maxLabels = 1000
    package static let maxNameLength = 100

    /// The labels whose answers the change concerns.
    var subjects: Set<String> {
        switch self {
        case .add, .reorder: []
        case .rename(let label, _): [label]
        case .merge(let labels, let target): Set(labels).subtracting([target])
        case .retire(let labels), .restore(let labels): Set(labels)
        }
    }

    /// The new name of each label that stored answers must stop using.
    var successors: [String: String] {
        switch self {
        case .rename(_, let target), .merge(_, let target):
            Dictionary(uniqueKeysWithValues: subjects.map { ($0, target) })
        case .add, .reorder, .retire, .restore: [:]
        }
    }

    /// Whether answers that differed may become equal.
    var merges: Bool {
        if case .merge = self { true } else { false }
    }

    var auditEntry: (action: String, detail: String) {
        let (action, labels, target): (String, [String], String?) =
            switch self {
            case .add(let labels): ("added", labels, nil)
            case .reorder: ("reordered", [], nil)
            case .rename(let label, let target): ("renamed", [label], target)
            case .merge(let labels, let target): ("merged", labels, target)
            case .retire(let labels): ("retired", labels, nil)
            case .restore(let labels): ("restored", labels, nil)
            }
        let detail = labels.isEmpty ? "" : CanonicalAnswer.text(labels: labels)
        return ("labels.\(action)", detail + (target.map { " to \(CanonicalAnswer.text(labels: [$0]))" } ?? ""))
    }
}

extension ProjectLabels {
    /// Returns the labels after a change.
    ///
    /// - Throws: `.invalid` with the field `labels` or `to`.
    func applying(_ change: LabelChange, kind: TaskKind, at: Timestamp) throws(StoreError) -> ProjectLabels {
        guard kind.hasLabels else {
            throw StoreError(.invalid, "A \(kind.rawValue) project has no labels to change.", field: "labels")
        }
        if let unknown = change.subjects.subtracting(all).min() {
            throw StoreError(.invalid, "\"\(unknown)\" is not a label of this project; reload.", field: "labels")
        }
        var result = self
        switch change {
        case .add(let labels):
            for label in labels { try requireUnused(label, field: "labels") }
            result.current += labels
        case .reorder(let labels):
            guard labels.count == current.count, Set(labels) == Set(current) else {
                throw StoreError(.invalid, "The new order must list every current label once; reload.", field: "labels")
            }
            result.current = labels
        case .rename(let label, let target):
            try requireUnused(target, field: "to")
            result.replace([label], by: target)
        case .merge(let labels, let target):
            guard Set(labels + [target]).intersection(all).count >= 2 else {
                throw StoreError(.invalid, "A merge needs at least two of the project's labels.", field: "labels")
            }
            result.replace(change.subjects, by: target)
        case .retire(let labels):
            result.current.removeAll(where: Set(labels).contains)
            for label in labels { result.retired[label] = retired[label] ?? at }
        case .restore(let labels):
            for label in labels where result.retired.removeValue(forKey: label) != nil { result.current.append(label) }
        }
        // A former name that is used again is a new label.
        for label in result.all { result.successors[label] = nil }
        guard (kind.minLabels...LabelChange.maxLabels).contains(result.current.count) else {
            throw StoreError(
                .invalid,
                "The project needs \(kind.minLabels) to \(LabelChange.maxLabels) labels to choose from; this change "
                    + "would leave \(result.current.count).", field: "labels")
        }
        return result
    }

    private func requireUnused(_ label: String, field: String) throws(StoreError) {
        guard !current.contains(label) else {
            throw StoreError(.invalid, "The project already has the label \"\(label)\".", field: field)
        }
        guard retired[label] == nil else {
            throw StoreError(.invalid, "\"\(label)\" is a retired label; bring it back instead.", field: field)
        }
    }

    /// The target keeps its position, or else takes the first of the replaced labels'. It is retired only if they all
    /// were.
    private mutating func replace(_ labels: Set<String>, by target: String) {
        if !current.contains(target) {
            if let position = current.firstIndex(where: labels.contains) {
                current[position] = target
                retired[target] = nil
            } else {
                retired[target] = retired[target] ?? labels.compactMap { retired[$0] }.max()
            }
        }
        current.removeAll(where: labels.contains)
        successors = successors.mapValues { labels.contains($0) ? target : $0 }
        for label in labels {
            retired[label] = nil
            successors[label] = target
        }
    }
}
