import QuorumCore
import ServiceRecords

/// A form under the names that a chat model sees.
///
/// Names such as `chosen` or `gpt4` would give a comparison away. So compared and ranked fields lose their titles, and
/// get the letters of the places in which they are shown. If another question refers to one of them by its title or
/// letter, each field keeps its title and a fixed letter. If it does so by name, each keeps its name. So do
/// fields whose names are only lettered.
struct BlindForm {
    /// Its answers differ from those of the original only in the names of the questions.
    let form: Form
    private let original: Form
    /// The new names of fields and questions.
    private let aliases: [String: String]

    /// - Parameter isSwapped: Whether the compared fields are shown in reverse order.
    init(_ original: Form, isSwapped: Bool) {
        let sides = original.comparedFields
        let texts = original.questions.filter { !$0.ranksOptions }.flatMap {
            [$0.wording.question.isEmpty ? $0.name : $0.wording.question] + $0.labels
        }
        let keepsNames = texts.contains { text in sides.contains { text.mentions($0.name) } }
        let keepsTitles = texts.contains { text in text.hasSideLetter || sides.contains { text.mentions($0.title) } }

        var aliases: [String: String] = [:]
        if !keepsNames, !sides.isEmpty {
            let taken = Set(original.fields.filter { !sides.contains($0) }.map(\.name) + original.questions.map(\.name))
            func free(_ name: String) -> String { taken.contains(name) ? free(name + "_") : name }
            let areLettered = Self.areLettered(sides.map(\.name))
            for (place, field) in (isSwapped && !keepsTitles ? sides.reversed() : sides).enumerated() {
                aliases[field.name] = areLettered ? field.name : free(Self.letter(at: place))
            }
            // People see a question's title instead of a name such as `chosen_score`.
            for (index, question) in original.questions.enumerated()
            where question.name.hasSideLetter || sides.contains(where: { question.name.mentions($0.name) })
                || question.wording.about.flatMap({ aliases[$0] }) != nil
            {
                if !question.wording.question.isEmpty || question.ranksOptions {
                    aliases[question.name] = free("question_\(index + 1)")
                }
            }
        }
        self.original = original
        self.aliases = aliases
        form = original.renaming(aliases, keepingTitles: keepsTitles)
    }

    var hidesNames: Bool { !aliases.isEmpty }

    /// An item's values, under the names of `form`.
    func fields(of item: ModelItem) -> TaskFields {
        let stored = item.fields(of: original)
        guard hidesNames else { return stored }
        let values = Dictionary(uniqueKeysWithValues: stored.values.map { (aliases[$0.key] ?? $0.key, $0.value) })
        return TaskFields(of: form, text: item.text?.text, metadata: JSONTree.object(values).json)
    }

    /// Converts the members of an answer to `form` to those of an answer to the original.
    func originalAnswer(_ members: [String: JSONTree]) -> JSONTree {
        var answer: [String: JSONTree] = [:]
        for (shown, question) in zip(form.questions, original.questions) { answer[question.name] = members[shown.name] }
        return .object(answer)
    }

    /// Whether the names differ only in a last letter, as `reply_a` and `reply_b` do. Numbers may be a model's versions.
    private static func areLettered(_ names: [String]) -> Bool {
        let stem = names[0].dropLast(2)
        return Set(names) == Set(names.indices.map { stem + "_" + letter(at: $0).lowercased() })
    }

    private static func letter(at place: Int) -> String {
        place < 26 ? String(UnicodeScalar(UInt8(ascii: "A") + UInt8(place))) : String(place + 1)
    }
}

extension ModelQuestion {
    /// Whether a chat model sees some fields under neutral names.
    package var hidesFieldNames: Bool { form.bareQuestion == nil && BlindForm(form, isSwapped: false).hidesNames }
}

extension Form {
    /// The fields that a question compares or ranks, in the form's order.
    var comparedFields: [FormField] {
        let names = Set(questions.filter { $0.ranksOptions && $0.options.count > 1 }.flatMap(\.options))
        return fields.filter { names.contains($0.name) }
    }

    fileprivate func renaming(_ aliases: [String: String], keepingTitles: Bool) -> Form {
        guard !aliases.isEmpty else { return self }
        func alias(_ name: String) -> String { aliases[name] ?? name }
        var form = self
        form.hasPair = false
        form.fields = fields.map { field in
            guard let name = aliases[field.name] else { return field }
            return FormField(name, field.type, isList: field.isList, title: keepingTitles ? field.title : "")
        }
        form.questions = questions.map { question in
            var renamed = question
            renamed.name = alias(question.name)
            renamed.options = question.options.map(alias)
            renamed.on = question.on.map(alias)
            renamed.each = question.each.map(alias)
            renamed.prefill = question.prefill.map(alias)
            renamed.wording.about = question.wording.about.map(alias)
            renamed.when = Dictionary(uniqueKeysWithValues: question.when.map { (alias($0.key), $0.value) })
            return renamed
        }
        return form
    }
}

/// The annotator's page decides by the same rules, in `pairByPosition`.
extension String {
    /// Returns whether the words of a name occur in this text. A single letter is no name.
    fileprivate func mentions(_ name: String) -> Bool {
        func words(_ text: String) -> [Substring] { text.lowercased().split { !$0.isLetter && !$0.isNumber } }
        let wanted = words(name)
        return name.count > 1 && !wanted.isEmpty && words(self).firstRange(of: wanted) != nil
    }

    /// Whether the text refers to a side as `A` or `B`, or ends like `helpful_a`.
    fileprivate var hasSideLetter: Bool {
        hasSuffix("_a") || hasSuffix("_b")
            || split { !$0.isLetter && !$0.isNumber && $0 != "_" }.contains { $0 == "A" || $0 == "B" }
    }
}
