import DatasetReader
import QuorumCore

/// What a chat model calls the things that it ranks, chooses or links: a label or field by its name, and anything else
/// by its number from 1.
struct ChatReferences {
    let question: QuestionSettings
    /// In the order of the stored answer.
    let names: [String]

    /// Describes `value` in the instructions.
    static func words(for question: QuestionSettings) -> String {
        let matching = question.matching
        let options =
            switch question.options.count {
            case 0: "the labels"
            case 1: "the numbers of the elements of \(question.options[0].quoted)"
            default: "the fields " + question.options.sorted().map(\.quoted).joined(separator: ", ")
            }
        switch question.kind {
        case .ranking where matching.allowsTies:
            return "a ranking of \(options), each exactly once: a list of places, the best first, in which each place "
                + "is a list of one, or of several that are equally good"
        case .ranking: return "a list of \(options), each exactly once, the best first"
        case .relations:
            return
                "a list of the links between elements of \((question.on ?? "").quoted), or an empty list. Each is an "
                + #"object with the numbers of two elements, counting from 1, as "from" and "to""#
                + (question.hasLabels ? #", and a "label""# : "")
                + (matching.isSymmetric ? ". Links have no direction" : "")
                + (matching.isTransitive ? ". Linked elements form a group: link each to the first of its group" : "")
        case .multilabel: return "the list of those that fit among \(options)"
        default: return "one of \(options)"
        }
    }

    var value: ChatValue {
        // Sorted, so that tasks share a schema however they are shown.
        let option = ChatValue.choice(names.sorted { (Int($0) ?? 0, $0) < (Int($1) ?? 0, $1) })
        let count = max(names.count, 1)
        return switch question.kind {
        case .ranking where question.matching.allowsTies: .list(.list(option, count: 1...count), count: 1...count)
        case .ranking: .list(option, count: count...count)
        case .relations: ChatValue(question, about: "")
        case .multilabel: .list(option, count: 0...count)
        default: option
        }
    }

    /// Replaces names by positions. Links that lack an end are dropped, which makes the answer incomplete.
    func resolving(_ written: JSONTree) throws(AnswerError) -> (value: JSONTree, isComplete: Bool) {
        if question.kind == .relations, let links = written.elements {
            let kept = links.compactMap { link -> JSONTree? in
                guard var members = link.members, let from = position(link["from"]), let to = position(link["to"]),
                    from != to
                else { return nil }
                (members["from"], members["to"]) = (from, to)
                return .object(members)
            }
            return (.array(kept), kept.count == links.count)
        }
        return (question.options.isEmpty ? written : try positions(in: written), true)
    }

    private func positions(in written: JSONTree) throws(AnswerError) -> JSONTree {
        if let elements = written.elements {
            // Servers do not support `uniqueItems`.
            var seen: Set<String> = []
            return .array(try elements.map(positions).filter { seen.insert($0.json).inserted })
        }
        guard let position = position(written) else {
            throw AnswerError(question.name, "\(written.json) is no option of \"\(question.name)\".")
        }
        return position
    }

    private func position(_ name: JSONTree?) -> JSONTree? {
        name?.name.flatMap { names.firstIndex(of: $0) }.map { JSONTree(integer: $0) }
    }
}

extension QuestionSettings {
    /// Whether a model answers it with `ChatReferences`. A comparison has its `sideNames` instead.
    var hasReferences: Bool { kind == .ranking || kind == .relations || kind.isChoice && !options.isEmpty }

    /// Whether the order in which its options are shown should not matter.
    var ranksOptions: Bool { kind == .ranking || kind == .pairwise }

    /// Whether its answers refer to the elements of this field.
    func refers(to list: String) -> Bool { options == [list] || kind == .relations && on == list }
}
