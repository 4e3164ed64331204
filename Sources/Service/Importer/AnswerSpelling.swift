internal import Consensus
internal import DatasetReader
internal import QuorumCore

/// Rewrites a file's answers to one question with the project's spelling of labels and numbers.
///
/// What has the wrong structure is passed on, for the question to refuse.
struct AnswerSpelling {
    let question: QuestionSettings
    private let type: ValueType
    private let exactLabels: Set<String>
    /// The labels by their normalised spelling. Those whose spellings collide are omitted.
    private let labels: [String: String]

    init(_ question: QuestionSettings) {
        self.question = question
        type = question.memberType
        exactLabels = Set(question.labels)
        func index(by name: (String) -> String?) -> [String: String] {
            Dictionary(grouping: question.labels.filter { name($0) != nil }) { LabelSpellings.key(name($0) ?? "") }
                .compactMapValues { $0.count == 1 ? $0[0] : nil }
        }
        // AudioSet has codes for its events, which a form can give as descriptions.
        let aliases = index { label in
            if question.matching.match == .path { return LabelPath.components(of: label).last }
            return question.kind == .segments ? question.wording.labelDescriptions[label] : nil
        }
        labels = index { $0 }.merging(aliases) { own, _ in own }
    }

    func label(_ name: String) -> String? {
        if exactLabels.contains(name) { return name }
        let key = LabelSpellings.key(name)
        // The tags of tokens have underscores for spaces, and a nested choice of Label Studio comes with its parents.
        return labels[key] ?? labels[key.replacing("_", with: " ")]
            ?? (question.matching.match == .path ? path(name) : nil)
            ?? name.split(separator: " / ").dropFirst().last.flatMap { labels[LabelSpellings.key(String($0))] }
    }

    /// Finds Label Studio's `A / B`, and `A > B`.
    private func path(_ name: String) -> String? {
        let paths = [
            PathNotation.path(levels: name.split(separator: " / ").map { String($0) }), PathNotation.path(name),
        ]
        return paths.compactMap { exactLabels.contains($0) ? $0 : labels[LabelSpellings.key($0)] }.first
    }

    /// An option's label or position. Options that are fields may also go by their names.
    private func option(_ value: JSONTree) -> JSONTree {
        guard question.labels.isEmpty else { return label(value.cell).map(JSONTree.string) ?? value }
        let named =
            question.options.count > 1 ? value.text.flatMap { question.options.firstIndex(of: $0.trimmed) } : nil
        return (named ?? Int(LabelSpellings.key(value.cell))).map { JSONTree(integer: $0) } ?? value
    }

    /// Reads tiers, a plain order, `b > a = c`, or Argilla's values with their ranks.
    private func tiers(_ value: JSONTree) -> [[JSONTree]]? {
        if let text = value.text {
            return text.split(separator: ">").map { $0.split(separator: "=").map { .string(String($0).trimmed) } }
        }
        return value.tiers
    }

    /// Whether a value is a list of texts with their starts, or an object of two such lists.
    static func isSQuAD(_ value: JSONTree) -> Bool { (value.elements?.first ?? value)["answer_start"] != nil }

    /// SQuAD lists alternatives. One that overlaps or repeats an earlier one is no further span.
    private func spans(ofSQuAD value: JSONTree) throws(CellError) -> JSONTree {
        func all(_ name: String) -> [JSONTree] {
            value.elements?.compactMap { $0[name] } ?? value[name]?.elements ?? []
        }
        let (texts, starts) = (
            all("text").compactMap(\.name), all("answer_start").compactMap { $0.integer.flatMap(Int32.init(exactly:)) }
        )
        guard question.labels.count == 1, texts.count == starts.count, texts.count == all("text").count else {
            throw CellError("SQuAD's answers need a start for each text, and a question with one label")
        }
        var kept: [(text: String, range: Range<Int>)] = []
        for (text, start) in zip(texts, starts) {
            let range = Int(start)..<Int(start) + text.unicodeScalars.count
            if !kept.contains(where: { $0.text == text || $0.range.overlaps(range) }) { kept.append((text, range)) }
        }
        let spans = kept.map {
            LabeledSpan(start: $0.range.lowerBound, end: $0.range.upperBound, label: question.labels[0])
        }
        return JSONTree(CanonicalAnswer.text(spans: spans)) ?? .null
    }

    func corrected(_ value: JSONTree) throws(CellError) -> JSONTree { try corrected(value, as: type) }

    private func corrected(_ value: JSONTree, as type: ValueType) throws(CellError) -> JSONTree {
        guard !value.isBlank else { return value }
        switch type {
        case .integer(nil) where question.kind.isChoice: return option(value)
        case .text, .integer(nil): return value
        case .list where question.kind == .ranking && type == question.question.valueType:
            return tiers(value.decoded).map { .array($0.map { .array($0.map(option)) }) } ?? value
        case .list where question.kind == .span && type == question.question.valueType && Self.isSQuAD(value.decoded):
            return try spans(ofSQuAD: value.decoded)
        case .optional(let type): return try corrected(value, as: type)
        // pandas writes whole numbers as 1.0 once a column has had a gap.
        case .integer: return Int(LabelSpellings.key(value.cell)).map { .number("\($0)") } ?? value
        case .choice:
            guard question.kind.hasLabels else { return value }
            guard let label = label(value.cell) else {
                throw CellError(
                    "\"\(value.cell.prefix(200))\" is not a label of this project; add it to the project's labels, "
                        + "or correct it, and import the file again")
            }
            return .string(label)
        case .list(let type):
            guard let elements = value.decoded.elements else { return value }
            return .array(try elements.map { (element) throws(CellError) in try corrected(element, as: type) })
        case .record(let known):
            guard var members = value.decoded.members else { return value }
            for member in known {
                if let value = members[member.name] { members[member.name] = try corrected(value, as: member.type) }
            }
            return .object(members)
        }
    }
}
