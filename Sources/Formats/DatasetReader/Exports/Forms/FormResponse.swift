package import Consensus
package import QuorumCore

/// Reads a response in another tool's export as an answer to a form, by the names of the questions.
package struct FormResponse {
    package private(set) var answer: FormAnswer
    private(set) var droppedRelations: [Message] = []
    private let response: ExportedResponse
    private let form: Form
    private let fields: TaskFields
    /// The lists of a task of Label Studio, by the names of their fields.
    private let items: [String: [LabelStudioItem]]
    /// For each question with spans or segments, the region of each in Label Studio.
    private var marked: [String: [JSONTree]] = [:]

    /// Reads the result of a model, whose regions have the names of the questions.
    package init(regions: [JSONTree], to form: Form, about fields: TaskFields) throws(CellError) {
        var response = ExportedResponse(row: 0, .model(nil, score: nil))
        response.regions = regions
        try self.init(response, to: form, about: fields, items: [:], controls: [:])
    }

    /// - Parameter controls: What the export calls the questions that it does not call by their names.
    /// - Parameter known: The values that have been read already.
    init(
        _ response: ExportedResponse, to form: Form, about fields: TaskFields, items: [String: [LabelStudioItem]],
        controls: [String: String], known: FormAnswer = FormAnswer()
    ) throws(CellError) {
        answer = known
        (self.response, self.form, self.fields, self.items) = (response, form, fields, items)
        let added = response.addedTurns.map { $0.turn["content"] }
        if let chat = form.firstChat, fields.elements(of: chat).suffix(added.count).map({ $0["content"] }) != added {
            throw CellError("it is about another conversation than the task's first answer")
        }
        for question in form.questions where known.members[question.name] == nil {
            var exported = question
            exported.name = controls[question.name] ?? question.name
            var values = try values(of: exported, named: question.name)
            if response.omitsEmptyAnswers, response.isByPerson, !question.isOptional, question.kind != .ranking,
                case .list = question.question.valueType
            {
                for index in values.indices where answer.asks(question, about: index, of: form) {
                    values[index] = values[index] ?? "[]"
                }
            }
            answer[question] = values
        }
    }

    private func text(of question: QuestionSettings) -> String? {
        TaskFields.text(of: question.on.flatMap { fields.values[$0] })
    }

    /// - Parameter question: It has the name that the response gives it.
    private mutating func values(of question: QuestionSettings, named name: String) throws(CellError) -> [String?] {
        let plain = response.values[question.name]
        let region = response.regions.first { $0["from_name"]?.text == question.name }
        if let result = region?["value"] ?? plain?.elements?.first?.members.map(JSONTree.object) ?? plain,
            result["ranker"] != nil || question.kind.isChoice && question.each == nil,
            let items = items[question.each ?? question.options.first ?? ""]
        {
            return try Self.values(in: result, of: question, among: items)
        }
        guard response.regions.isEmpty || plain != nil else { return try regionValues(of: question, named: name) }
        guard question.kind == .relations, let links = response.links,
            let spans = question.on.flatMap({ form[question: $0] })
        else { return try plainValues(of: question) }
        let ends = CanonicalAnswer.spans(answer[spans, 0] ?? "") ?? []
        return [try Self.relations(links, of: question, between: ends, in: text(of: spans), dropped: &droppedRelations)]
    }

    private func plainValues(of question: QuestionSettings) throws(CellError) -> [String?] {
        let value = response.values[question.name]
        guard question.each == nil else { return value.map { $0.elements ?? [$0] }?.map(\.answer) ?? [] }
        // `AnswerSpelling` reads these.
        if question.kind == .ranking || question.kind.isChoice && !question.hasLabels { return [value?.json] }
        if let value, case .text = question.question.valueType { return [value.cell] }
        // The export's own reading may have looked for spans in another field.
        let reread = value.flatMap { try? ExportedAnswer($0, about: text(of: question)) }
        return [try Self.value(reread ?? response.answers[question.name], or: response.unreadable, of: question)]
    }

    private mutating func regionValues(of question: QuestionSettings, named name: String) throws(CellError) -> [String?]
    {
        let regions = response.regions.filter { $0["from_name"]?.text == question.name }
        if question.kind == .relations {
            let ends = marked[question.on ?? ""] ?? []
            return [try Self.relations(in: response.regions, of: question, between: ends, dropped: &droppedRelations)]
        }
        guard let list = question.each else {
            let (locator, segments) = (
                text(of: question).map { SpanLocator($0) }, question.question as? SegmentQuestion
            )
            let isReferredTo = form.questions.contains { ($0.each ?? $0.on) == name }
            guard isReferredTo || segments != nil, !regions.isEmpty else {
                return [try Self.value(in: regions, of: question, locator)]
            }
            var parts: [JSONTree] = []
            for region in regions {
                let own =
                    if let segments {
                        try Self.segments(in: region, of: segments)
                    } else {
                        try Self.value(in: [region], of: question, locator).flatMap { JSONTree($0)?.elements } ?? []
                    }
                parts += own
                marked[name, default: []] += own.map { _ in region }
            }
            return [JSONTree.array(parts).json]
        }
        if question.isAboutCalls {
            guard regions.isEmpty else {
                throw CellError("an answer to \"\(question.name)\" is about no part of \"\(list)\"")
            }
            return []
        }
        let byIdentity = Dictionary(grouping: regions, by: Self.identity)
        var groups: [(regions: [JSONTree], text: String?)] = []
        for region in marked[list] ?? [] { groups.append((byIdentity[Self.identity(of: region)] ?? [], nil)) }
        let (elements, added) = (fields.elements(of: list), list == form.firstChat ? response.addedTurns : [])
        for (index, element) in elements.enumerated()
        where question.role == nil || element["role"]?.text == question.role {
            let position = index - (elements.count - added.count)
            let own = regions.filter { position < 0 ? Self.index(of: $0) == index : $0["id"] == added[position].id }
            groups.append((own, TaskFields.text(of: element)))
        }
        guard groups.reduce(0, { $0 + $1.regions.count }) >= regions.count else {
            throw CellError("an answer to \"\(question.name)\" is about no part of \"\(list)\"")
        }
        var values: [String?] = []
        for group in groups {
            let own = group.regions.map { Self.withinElement($0, isSpan: question.kind == .span) }
            values.append(try Self.value(in: own, of: question, group.text.map { SpanLocator($0) }))
        }
        return values
    }

    /// Flat exports have no IDs.
    private static func identity(of region: JSONTree) -> [String?] {
        region["id"].map { [$0.cell] } ?? ["start", "end"].map { region["value"]?[$0]?.cell }
    }

    /// The item or paragraph that a region lies in.
    private static func index(of region: JSONTree) -> Int? {
        guard let value = region["value"], value["startOffset"] != nil else { return region["item_index"]?.integer }
        return value["end"] == value["start"] ? value["start"]?.name.flatMap { Int($0) } : nil
    }

    /// A region as if its element were the whole task.
    private static func withinElement(_ region: JSONTree, isSpan: Bool) -> JSONTree {
        var (members, value) = (region.members ?? [:], region["value"]?.members ?? [:])
        for end in ["start", "end"] {
            let offset = value.removeValue(forKey: end + "Offset") ?? value[end]
            value[end] = isSpan ? offset : nil
        }
        members["value"] = .object(value)
        return .object(members)
    }

    private static func value(
        in regions: [JSONTree], of question: QuestionSettings, _ text: SpanLocator?
    ) throws(CellError) -> String? {
        let result = LabelStudioResult(regions, of: text)
        return try value(
            result.unreadable.isEmpty ? result.answers[question.name] : nil, or: result.unreadable, of: question)
    }

    private static func value(
        _ given: ExportedAnswer?, or unreadable: [String: Message], of question: QuestionSettings
    ) throws(CellError) -> String? {
        if let value = given?.answer(of: question.kind) { return value }
        if given == .labels([]) { return question.kind == .span ? "[]" : nil }
        if given == nil, unreadable[question.name] == nil { return nil }
        let reason: Message = unreadable[question.name] ?? "no single answer of the kind \(question.kind.rawValue)"
        throw CellError("\(question.name): \(reason)")
    }
}

extension Form {
    package var firstChat: String? { fields.first { $0.type == .chat && !$0.isList }?.name }
}

extension ExportedResponse {
    /// Label Studio keeps the messages that can be rated among the results, not in the task's data.
    fileprivate var addedTurns: [(id: JSONTree?, turn: JSONTree)] {
        regions.filter { $0["type"]?.text == "chatmessage" }.map { ($0["id"], $0["value"]?["chatmessage"] ?? .null) }
    }
}

extension ExportedRecord {
    /// A chat of its data, continued by the first response that adds to it.
    package func continuing(_ chat: JSONTree?) -> JSONTree? {
        guard let added = responses.first(where: { $0.omission == nil && !$0.addedTurns.isEmpty })?.addedTurns else {
            return chat
        }
        return .array((chat?.elements ?? []).filter { $0["role"] != nil } + added.map(\.turn))
    }

}
