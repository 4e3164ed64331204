import DatasetReader
import LabelStore
import LabelStudioXML
import QuorumCore

extension LabelStudioForm {
    /// Why a control cannot become a question.
    private struct Unsupported: Error {
        let reason: Message
    }

    /// Converts a control, after those that it depends on.
    mutating func addQuestion(of index: Int) throws {
        pending.removeAll { $0 == index }
        let tag = tags[index]
        let scopes = tags.lineage(of: index).map { tags[$0] }
        let parents = scopes.compactMap { $0["whenTagName"] }
        let needsRegions = tag.isSet("perRegion") || tag.type == "relations"
        while let parent = pending.first(where: {
            parents.contains(tags[$0]["name"] ?? "") || (needsRegions && tags[$0].type == "labels")
        }) {
            try addQuestion(of: parent)
        }
        let name = tag["name"] ?? tag.type
        do {
            var labels = try labels(of: index)
            var question = QuestionJSON(name: name, kind: "", title: titles[index])
            let kind = try describe(index, labelCount: labels.count, in: &question)
            question.kind = kind.rawValue
            // To mark nothing is an answer already.
            let mayBeEmpty = [.multilabel, .span, .segments, .relations].contains(kind)
            question.optional = question.optional ?? (!tag.isSet("required") && !mayBeEmpty)
            if question.options != nil { labels = [] }
            if kind == .segments, areSpeakers(labels.map(\.name)) {
                labels = []
                converted.note(name, "takes any speakers, who are matched between answers whatever their names")
            }
            if tag.isSet("perRegion") || tag.isSet("perItem") { try setElements(of: &question, in: scopes) }
            for scope in scopes where !addCondition(of: scope, to: &question) {
                question.optional = true
                converted.note(name, "loses a condition that Quorum cannot express, and is optional")
            }
            try converted.add(question, labels: labels)
        } catch let error as Unsupported {
            converted.drop(name, because: error.reason)
        }
    }

    /// Fills in the settings that depend on the type of the control.
    private mutating func describe(_ control: Int, labelCount: Int, in question: inout QuestionJSON) throws
        -> TaskKind
    {
        let tag = tags[control]
        let subjects = objects(of: tag).filter { $0.caption == nil }
        let fields = subjects.compactMap { converted.field($0.field ?? $0.variables.first) }
        guard fields.count == subjects.count else { throw Unsupported(reason: "Quorum cannot show what it is about") }
        switch tag.type {
        case "choices":
            question.options = converted.field(tag.field).map { ValueList(values: [$0.name]) }
            return tag["choice"] == "multiple" || labelCount == 1 ? .multilabel : .classification
        case "taxonomy" where !tag.isSet("labeling"):
            question.match = QuorumMatch.path.rawValue
            question.leaves = tag.isSet("leafsOnly")
            return tag["maxUsages"] == "1" ? .classification : .multilabel
        case "ranker":
            guard let list = fields.first, list.isList else { throw Unsupported(reason: "it is about no <List>") }
            if labelCount > 0 {
                converted.note(question.name, "asks for each item's bucket, but for no order within it")
            }
            guard labelCount < 2 else {
                question.each = list.name
                question.optional = !tags.descendants(of: control).contains { tags[$0].isSet("default") }
                return .classification
            }
            (question.options, question.optional) = (ValueList(values: [list.name]), false)
            question.ties = labelCount == 0 ? false : nil
            return labelCount == 0 ? .ranking : .multilabel
        case "relations":
            let regions = regionQuestions.filter { $0.each == nil }
            guard let ends = regions.first?.name else { throw Unsupported(reason: "Quorum cannot link its regions") }
            if regionQuestions.count > 1 { converted.note(question.name, "links only the parts of \"\(ends)\"") }
            question.on = ends
            return .relations
        case "labels" where fields.first?.type == .audio:
            question.on = fields.first?.name
            return .segments
        case "rating":
            question.scale = .init(lowest: 1, highest: tag["maxRating"].flatMap { Int($0) } ?? 5)
            return .rating
        case "number", "datetime":
            if tag.type == "number", (tag["step"] ?? "1") == "1", let lowest = Int(tag["min"] ?? ""),
                let highest = Int(tag["max"] ?? ""), (try? RatingScale(lowest: lowest, highest: highest)) != nil
            {
                question.scale = .init(lowest: lowest, highest: highest)
                return .rating
            }
            converted.note(question.name, "becomes a short written answer")
            // Signs and decimal points count.
            question.normalisation = TextNormalisation.foldsWhiteSpace.names
            question.match = QuorumMatch.answer.rawValue
            return .text
        case "pairwise":
            question.options = ValueList(values: fields.map(\.name))
            return .pairwise
        case "textarea":
            question.prefill = converted.field(tag.field)?.name
            if tag["maxSubmissions"].flatMap({ Int($0) }) ?? 1 > 1 {
                converted.note(question.name, "takes one text, not several")
            }
            let isRemark = question.name.lowercased().contains(/comment|note|reason|remark|feedback|summary|translat/)
            guard fields.first?.type == .audio, !isRemark else {
                if question.prefill != nil { question.match = QuorumMatch.word.rawValue }
                return .text
            }
            question.on = fields.first?.name
            return .transcription
        case "labels", "paragraphlabels":
            guard let field = fields.first, !field.type.isFile, subjects[0].type != "hypertext" else {
                throw Unsupported(reason: "Quorum marks spans only in plain texts and chats")
            }
            question.on = field.name
            question.each = field.hasElements ? field.name : nil
            return .span
        default: throw Unsupported(reason: "Quorum has nothing like <\(tag.type.prefix(40))>")
        }
    }

    private var regionQuestions: [QuestionSettings] {
        converted.form.questions.filter { $0.kind == .span || $0.kind == .segments }
    }

    /// Whether the labels only number the speakers, which two annotators need not do alike.
    private func areSpeakers(_ labels: [String]) -> Bool {
        let numbered = /speaker[ _-]*(\d+|[a-z]|one|two|three|four|five|six)/
        return labels.count > 1 && labels.allSatisfy { $0.lowercased().wholeMatch(of: numbered) != nil }
            && tags.allSatisfy { $0["whenLabelValue"] == nil }
    }

    private func name(of label: ConfigLabel, in control: ConfigTag) -> String {
        guard control.type == "taxonomy" else { return label.aliases.joined(separator: ConfigLabel.pathSeparator) }
        return PathNotation.path(levels: label.aliases)
    }

    /// A label has the name that results give it, so that exported answers fit.
    private func labels(of control: Int) throws -> [(name: String, description: String?)] {
        let tag = tags[control]
        let children = tags[tags.descendants(of: control)]
        if tag.type == "relations" { return children.compactMap { $0["value"].map { ($0, nil) } } }
        if tag.type == "ranker" {
            return children.compactMap { bucket in bucket["name"].map { ($0, bucket["title"]) } }
        }
        guard ["choices", "taxonomy", "labels", "paragraphlabels"].contains(tag.type) else { return [] }
        let labels = tags.labels(of: control)
        if tag.type == "choices", tag.field != nil, labels.isEmpty { return [] }
        let variable = /\$[A-Za-z_]\S*/
        guard tag.field == nil, tag["apiUrl"] == nil,
            !labels.contains(where: { $0.values.last?.wholeMatch(of: variable) != nil })
        else { throw Unsupported(reason: "its labels differ by task") }
        let limits: LabelLimits = tag.type == "taxonomy" ? .tree : .list
        return try labels.map { label in
            let name = name(of: label, in: tag)
            guard name.unicodeScalars.count <= limits.length else {
                throw Unsupported(
                    reason:
                        "the label \"\(label.values.last?.prefix(40) ?? "")\" has over \(limits.length) characters; give it an alias"
                )
            }
            let shown = label.values.last == label.aliases.last ? nil : label.values.last
            return (name, [shown, label.hint].compactMap { $0 }.joined(separator: ": "))
        }
    }

    /// - Parameter scopes: The control and the tags around it.
    private mutating func setElements(of question: inout QuestionJSON, in scopes: [ConfigTag]) throws {
        let object = objects(of: scopes[0]).first
        let field = converted.field(object?.field)
        if let field, field.isList ? scopes[0].isSet("perItem") : field.type == .chat {
            let roles = scopes.flatMap { $0.list("whenRole") }
            question.each = field.name
            question.role = roles.count == 1 ? roles[0] : nil
            if object?.type == "paragraphs" || roles.count > 1 {
                converted.note(question.name, "is asked about each turn")
            }
            return
        }
        let spans = regionQuestions.filter { $0.on == field?.name }.map(\.name)
        let named = scopes.compactMap { converted.question($0["whenTagName"])?.name }.first { spans.contains($0) }
        guard let parent = named ?? spans.first else { throw Unsupported(reason: "Quorum cannot mark its regions") }
        question.each = parent
        if named == nil, spans.count > 1 { converted.note(question.name, "is asked only about \"\(parent)\"") }
    }

    /// - Returns: False if the tag has a condition that a form cannot express.
    private func addCondition(of scope: ConfigTag, to question: inout QuestionJSON) -> Bool {
        if scope["whenLabelValue"] != nil {
            let control = tags.firstIndex {
                $0.type == "labels" && converted.question($0["name"])?.name == question.each
            }
            guard let control, require(scope.list("whenLabelValue"), of: control, for: &question) else { return false }
        }
        guard let rule = scope["visibleWhen"] else { return scope["whenChoiceValue"] == nil }
        // These only say where the editor shows a control.
        if rule.hasSuffix("region-selected") { return true }
        guard let parent = converted.question(scope["whenTagName"]), parent.hasLabels,
            parent.each == nil || (parent.each == question.each && parent.role == question.role),
            let control = tags.firstIndex(where: { $0["name"] == scope["whenTagName"] })
        else { return false }
        // In a tree, an excluded label would meet the condition through its parent.
        let isNegated = rule == "choice-unselected" && parent.kind == .classification && parent.matching.match != .path
        guard isNegated || rule == "choice-selected" else { return false }
        return require(scope.list("whenChoiceValue"), of: control, isNegated: isNegated, for: &question)
    }

    /// Makes a question depend on some labels of a control, or on any if none is listed.
    private func require(_ labels: [String], of control: Int, isNegated: Bool = false, for question: inout QuestionJSON)
        -> Bool
    {
        guard let parent = converted.question(tags[control]["name"]) else { return false }
        let listed = Set(labels)
        let allowed = Set(question.when?[parent.name]?.values ?? parent.labels)
        let values = tags.labels(of: control)
            .filter { (listed.isEmpty || !listed.isDisjoint(with: $0.values + $0.aliases)) != isNegated }
            .map { FieldRules.normalised(name(of: $0, in: tags[control])) }
            .filter { allowed.contains($0) }
        guard !values.isEmpty else { return false }
        question.when = (question.when ?? [:]).merging([parent.name: ValueList(values: values)]) { _, new in new }
        return true
    }
}
