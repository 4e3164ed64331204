/// The stored form, with the names that the API uses. Settings that are not in use are left out.
extension Form {
    package var json: String {
        var members: [String: JSONTree] = [
            "fields": .array(fields.map(\.tree)), "questions": .array(questions.map(\.tree)),
        ]
        if !formerFields.isEmpty { members["former_fields"] = .array(formerFields.map { JSONTree(strings: $0) }) }
        if hasPair { members["pair"] = .bool(true) }
        return JSONTree.object(members).json
    }

    /// What the store and an export's manifest keep. A project of one kind has columns of its own instead.
    package var storedJSON: String? { encoding == .bare ? nil : json }

    /// Reads what `json` wrote.
    package init?(json: String) {
        guard let tree = JSONTree(json), let fields = tree["fields"]?.elements,
            let questions = tree["questions"]?.elements
        else { return nil }
        self.init(fields: fields.compactMap(FormField.init), questions: questions.compactMap(QuestionSettings.init))
        guard self.fields.count == fields.count, self.questions.count == questions.count else { return nil }
        hasPair = tree["pair"] == .bool(true)
        formerFields = tree["former_fields"]?.elements?.map { $0.elements?.compactMap(\.text) ?? [] } ?? []
    }

    /// The form without its titles, descriptions and dates, which only explain, and without the settings for imports.
    package var withoutWording: Form {
        var form = self
        form.formerFields = []
        for index in fields.indices {
            form.fields[index].title = ""
            form.fields[index].turnKeys = nil
        }
        for index in questions.indices {
            form.questions[index].wording = QuestionWording()
            form.questions[index].addedAt = nil
            form.questions[index].restoredAt = nil
        }
        return form
    }
}

extension FormField {
    fileprivate var tree: JSONTree {
        .withoutBlanks([
            "name": .string(name), "type": .string(type.rawValue), "list": .bool(isList), "title": .string(title),
            "role_key": .string(turnKeys?.role ?? ""), "content_key": .string(turnKeys?.content ?? ""),
        ])
    }

    fileprivate init?(_ tree: JSONTree) {
        guard let name = tree["name"]?.text, let type = tree["type"]?.text.flatMap(Content.init) else { return nil }
        self.init(name, type, isList: tree["list"] == .bool(true), title: tree["title"]?.text ?? "")
        if let role = tree["role_key"]?.text, let content = tree["content_key"]?.text {
            turnKeys = TurnKeys(role: role, content: content)
        }
    }
}

extension QuestionSettings {
    fileprivate var tree: JSONTree {
        var members: [String: JSONTree] = [
            "name": .string(name), "kind": .string(kind.rawValue), "title": .string(wording.question),
            "match": .string(matching.match.rawValue), "optional": .bool(isOptional),
            "labels": JSONTree(strings: labels), "options": JSONTree(strings: options),
        ]
        members["label_descriptions"] = .object(wording.labelDescriptions.mapValues(JSONTree.string))
        members["scale"] = scale.map {
            .object(["lowest": .number("\($0.lowest)"), "highest": .number("\($0.highest)")])
        }
        members["scale_ends"] = .withoutBlanks([
            "lowest": .string(wording.lowestRating), "highest": .string(wording.highestRating),
        ])
        members["when"] = .object(when.mapValues(JSONTree.init(strings:)))
        members["agree"] = agree.map { .number("\($0)") }
        for (name, value) in [
            ("on", on), ("prefill", prefill), ("each", self.each), ("role", role), ("about", wording.about),
        ] {
            members[name] = value.map(JSONTree.string)
        }
        if matching.match == .median { members["tolerance"] = .number("\(matching.tolerance)") }
        if matching.match == .overlap { members["overlap"] = .number("\(matching.overlap)") }
        if matching.similarity > 0 { members["similarity"] = .number("\(matching.similarity)") }
        if matching.match == .frame { members["collar"] = JSONTree(integer: matching.collar) }
        members["earlier_tasks"] = earlierTasks.map { .string($0.rawValue) }
        members["restored_at"] = restoredAt.map { JSONTree(integer: Int($0.milliseconds)) }
        members["added_at"] = addedAt.map { JSONTree(integer: Int($0.milliseconds)) }
        members["calls"] = .bool(isAboutCalls)
        members["retired"] = .bool(isRetired)
        members["leaves"] = .bool(matching.needsLeaves)
        members["symmetric"] = .bool(matching.isSymmetric)
        members["transitive"] = .bool(matching.isTransitive)
        members = members.filter { !$0.value.isBlank }
        if matching.match == .pair { members["ties"] = .bool(matching.allowsTies) }
        if kind.answerShape == .text { members["normalisation"] = JSONTree(strings: matching.normalisation.names) }
        return .object(members)
    }

    fileprivate init?(_ tree: JSONTree) {
        guard let name = tree["name"]?.text, let kind = tree["kind"]?.text.flatMap(TaskKind.init),
            let match = tree["match"]?.text.flatMap(QuorumMatch.init)
        else { return nil }
        self.init(name: name, kind: kind, labels: tree["labels"]?.strings ?? [], scale: nil, matching: Matching())
        if let lowest = tree["scale"]?["lowest"]?.integer, let highest = tree["scale"]?["highest"]?.integer {
            scale = try? RatingScale(lowest: lowest, highest: highest)
        }
        matching.match = match
        matching.tolerance = tree["tolerance"]?.integer ?? matching.tolerance
        matching.overlap = tree["overlap"]?.numeral.flatMap { Double($0) } ?? matching.overlap
        matching.similarity = tree["similarity"]?.numeral.flatMap { Double($0) } ?? 0
        matching.collar = tree["collar"]?.integer ?? matching.collar
        matching.allowsTies = tree["ties"] != .bool(false)
        matching.needsLeaves = tree["leaves"] == .bool(true)
        matching.isSymmetric = tree["symmetric"] == .bool(true)
        matching.isTransitive = tree["transitive"] == .bool(true)
        if let names = tree["normalisation"]?.strings {
            matching.normalisation = TextNormalisation(names.compactMap { TextNormalisation.named[$0] })
        }
        wording.question = tree["title"]?.text ?? ""
        wording.labelDescriptions = tree["label_descriptions"]?.members?.compactMapValues(\.text) ?? [:]
        wording.about = tree["about"]?.text
        wording.lowestRating = tree["scale_ends"]?["lowest"]?.text ?? ""
        wording.highestRating = tree["scale_ends"]?["highest"]?.text ?? ""
        agree = tree["agree"]?.integer
        on = tree["on"]?.text
        options = tree["options"]?.strings ?? []
        prefill = tree["prefill"]?.text
        when = tree["when"]?.members?.mapValues(\.strings) ?? [:]
        isOptional = tree["optional"] == .bool(true)
        self.each = tree["each"]?.text
        role = tree["role"]?.text
        isAboutCalls = tree["calls"] == .bool(true)
        earlierTasks = tree["earlier_tasks"]?.text.flatMap(EarlierTasks.init)
        restoredAt = tree["restored_at"]?.integer.map { Timestamp(milliseconds: Int64($0)) }
        addedAt = tree["added_at"]?.integer.map { Timestamp(milliseconds: Int64($0)) }
        isRetired = tree["retired"] == .bool(true)
    }
}

extension JSONTree {
    fileprivate init(strings: [String]) { self = .array(strings.map(JSONTree.string)) }

    fileprivate var strings: [String] { elements?.compactMap(\.text) ?? [] }

    fileprivate var isBlank: Bool { [.string(""), .bool(false), .array([]), .object([:])].contains(self) }

    fileprivate static func withoutBlanks(_ members: [String: JSONTree]) -> JSONTree {
        .object(members.filter { !$0.value.isBlank })
    }
}
