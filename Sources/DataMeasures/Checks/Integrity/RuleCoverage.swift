internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// The answers and tags to which the rules of `integrity.examples` cannot be applied.
struct RuleCoverage: Mergeable {
    private var tagBalance: [String: Int] = [:]
    private var undecodableAnswers: [String: Int] = [:]

    init(_ splits: [FaultyRows]) {
        for split in splits {
            tagBalance.merge(split.tagBalance)
            undecodableAnswers.merge(split.undecodableAnswers)
        }
    }

    mutating func merge(_ other: RuleCoverage) {
        tagBalance.merge(other.tagBalance)
        undecodableAnswers.merge(other.undecodableAnswers)
    }

    /// The columns in which most spans begin with an opening tag, so that the other spans are broken.
    var columnsWithOpeningTags: [String] { tagBalance.filter { $0.value >= 0 }.keys.sorted() }

    /// Returns a clause for each column to which a rule could not be applied.
    func caveats(_ notation: TargetNotation) -> [Message] {
        let answers = undecodableAnswers.filter { $0.value > 0 }.sorted { $0.key < $1.key }.map { column, count in
            Message(
                "\(count: count) answer\(plural: count) in '\(column)' could not be matched with a choice by letter, "
                    + "number or text, and \(count == 1 ? "was" : "were") not checked")
        }
        return answers + notation.tags.keys.sorted().compactMap { caveat(onTags: $0, notation.tags[$0]!) }
    }

    private func caveat(onTags column: String, _ notation: TagNotation) -> Message? {
        switch notation.form {
        case .numbers: return "the order of the tags in '\(column)' was not checked, because they are class numbers"
        case .unknownSpans:
            return "the order of the tags in '\(column)' was not checked, because their scheme is unknown"
        case .spans where tagBalance[column, default: 0] < 0:
            return "the order of the tags in '\(column)' was not checked, because most spans begin with an inside tag"
        case .spans:
            guard let (count, example) = notation.otherTags else { return nil }
            return
                "'\(column)' has \(count: count) tag\(plural: count) outside its scheme, such as '\(subject: example)'"
        case .classes: return nil
        }
    }
}
