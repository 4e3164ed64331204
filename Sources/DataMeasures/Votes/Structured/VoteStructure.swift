internal import Consensus
internal import DatasetReader
package import QuorumCore
internal import TableIO

/// Answers whose parts are voted on.
package enum VoteStructure: Sendable, Equatable {
    case rankings
    case paths
    /// Answers that are voted on as a project of this kind does.
    case answers(TaskKind)
    /// Lists with an answer for each turn, item or span.
    case elements

    /// Recognises lists among the answers. nil if there are none.
    ///
    /// - Parameter tasks: The task of each answer.
    init?(detectedIn answers: Column, tasks: Column) {
        var lists: [String: [[JSONTree]]] = [:]
        for row in 0..<answers.count where answers.isUTF8 {
            guard let cell = answers.text(row), cell.utf8.first == UInt8(ascii: "["),
                let list = QuestionRule.list(in: cell)
            else { continue }
            lists[tasks.text(row) ?? "", default: []].append(list)
        }
        let parts = Array(lists.values.joined().joined())
        guard !parts.isEmpty, !Self.areBracketedClasses(answers) else { return nil }
        if let kind = TaskKind(ofParts: parts), kind != .ranking {
            self = .answers(kind)
            return
        }
        guard parts.allSatisfy({ $0.name != nil || $0 == .null }) else { return nil }
        let byTask = lists.values.map { $0.map { $0.map(\.json) } }
        let haveEqualLengths = byTask.allSatisfy { Set($0.map(\.count)).count == 1 }
        let repeats = byTask.joined().contains { Set($0).count < $0.count || $0.contains("null") }
        let areSentences = 2 * parts.count { $0.text?.split(separator: " ").count ?? 0 > 3 } > parts.count
        if haveEqualLengths, repeats || areSentences && Set(parts.map(\.json)).count > byTask.count {
            self = .elements
        } else if Self.areRankings(byTask, column: answers.name) {
            self = .rankings
        } else {
            self = .answers(.multilabel)
        }
    }

    /// Whether some answers parse as lists of numbers, but are the names of classes: ranges that do not overlap, such
    /// as `[0, 18]` and `[19, 35]`, or `[1]` beside `[none]` or `(1, 5]`.
    static func areBracketedClasses(_ answers: Column) -> Bool {
        var ranges: [ClosedRange<Double>] = []
        var hasOtherLists = false
        var hasBracketedName = false
        var seen: Set<String> = []
        for row in 0..<answers.count where answers.isUTF8 {
            guard let cell = answers.text(row), let first = cell.first, "[(]".contains(first),
                seen.insert(cell).inserted
            else { continue }
            if let range = range(in: cell) {
                ranges.append(range)
            } else if let list = QuestionRule.list(in: cell) {
                guard list.allSatisfy({ $0.numeral != nil }) else { return false }
                hasOtherLists = true
            } else if let last = cell.last, cell.count > 1, "])[".contains(last) {
                hasBracketedName = true
            }
        }
        guard hasOtherLists || !ranges.isEmpty else { return false }
        if hasBracketedName { return true }
        let sorted = Set(ranges).sorted { ($0.lowerBound, $0.upperBound) < ($1.lowerBound, $1.upperBound) }
        // Neighbours may share an edge, unless that is all of one of them, as in the answers `[0, 0]` and `[0, 1]`.
        return !hasOtherLists
            && zip(sorted, sorted.dropFirst()).allSatisfy {
                $0.upperBound <= $1.lowerBound && $0.lowerBound < $1.lowerBound && $0.upperBound < $1.upperBound
            }
    }

    /// Reads `[0,18]`, `[36, inf]` or `[1,000, 4,999]`.
    private static func range(in cell: String) -> ClosedRange<Double>? {
        guard cell.hasPrefix("["), cell.hasSuffix("]"), cell.utf8.count <= 100 else { return nil }
        let inside = cell.dropFirst().dropLast()
        let edges = inside.split(separator: inside.contains(", ") ? ", " : ",")
        let numbers = edges.compactMap { edge in
            let groups = QuestionRule.trimmed(edge).split(separator: ",")
            return groups.dropFirst().allSatisfy { $0.prefix { $0 != "." }.count == 3 } ? Double(groups.joined()) : nil
        }
        return edges.count == 2 && numbers.count == 2 && numbers[0] <= numbers[1] ? numbers[0]...numbers[1] : nil
    }

    /// Whether each task's lists differ only in their order. Unlike sets of labels, they are also all of one length.
    private static func areRankings(_ byTask: [[[String]]], column: String) -> Bool {
        guard byTask.allSatisfy({ Set($0.map(Set.init)).count == 1 }) else { return false }
        let reordered = byTask.count { Set($0).count > 1 }
        if ColumnName.snakeCased(column).contains(/rank|order/) { return reordered > 0 }
        return reordered >= 3 && Set(byTask.joined().map(\.count)).count == 1
    }

    /// What has to match in a project that asks for such answers.
    package var match: QuorumMatch {
        switch self {
        case .rankings: .pair
        case .paths: .path
        case .answers(let kind): kind.matches[0]
        case .elements: .answer
        }
    }

    var description: String {
        switch self {
        case .rankings, .answers(.ranking): "rankings"
        case .paths: "paths"
        case .answers(.multilabel): "sets of labels"
        case .answers(let kind): kind.answerShape.rawValue
        case .elements: "lists with an answer for each position"
        }
    }

    func rule(for answers: Column) -> any StructureRule {
        switch self {
        case .rankings: RankingRule()
        case .paths: PathRule(for: answers)
        case .answers(let kind): QuestionRule(kind, for: answers)
        case .elements: ElementRule()
        }
    }
}

extension TaskKind {
    /// The kind whose answers are lists of such parts. nil for plain values.
    init?(ofParts parts: [JSONTree]) {
        func all(_ names: String...) -> Bool { parts.allSatisfy { part in names.allSatisfy { part[$0] != nil } } }
        if parts.isEmpty {
            return nil
        } else if all("from", "to") {
            self = .relations
        } else if all("start", "end", "speaker") {
            self = .segments
        } else if case let spans = parts.compactMap(LabeledSpan.init(part:)), spans.count == parts.count {
            // Labeled segments look like spans. They are longer, or else their edges are all hundredths of a second.
            let isLong = 2 * spans.count { $0.end - 1000 >= $0.start } > spans.count
            let isRounded = spans.allSatisfy { $0.start % 10 == 0 && $0.end % 10 == 0 && $0.end - 100 >= $0.start }
            self = isLong || isRounded ? .segments : .span
        } else if parts.allSatisfy({ $0.elements?.allSatisfy { $0.name != nil } == true }) {
            self = .ranking
        } else {
            return nil
        }
    }
}

extension LabeledSpan {
    /// Reads an object, or a list of start, end and label.
    init?(part: JSONTree) {
        let fields = part.elements ?? ["start", "end", "label"].compactMap { part[$0] }
        guard fields.count == 3, let start = fields[0].integer, let end = fields[1].integer,
            part.elements == nil || fields[2].text != nil
        else { return nil }
        self.init(start: start, end: end, label: fields[2].text ?? fields[2].json)
    }
}
