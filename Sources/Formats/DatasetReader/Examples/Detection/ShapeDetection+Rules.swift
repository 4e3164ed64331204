/// One rule for each shape. A rule returns nil if the columns do not have that shape.
extension ShapeDetection {
    /// With more columns than this beside its texts, unnamed data is a table that has texts among its features.
    static let maxOtherColumns = 5

    private var shared: [Candidate] { candidates.filter(\.isInAllSplits) }

    private func prompts(besides responses: [Candidate] = []) -> [Candidate] {
        named(PartNames.prompts) { column in
            column.isInAllSplits && column.forms.isText && !responses.contains { $0.name == column.name }
                && (column.form != .phrase || !["user", "human"].contains(column.word))
        }
    }

    func preference() -> Outcome? {
        guard let (chosen, rejected) = pair(PartNames.preferences), chosen.forms.isVaried else { return nil }
        var target = [targetPart(chosen, .chosen), targetPart(rejected, .rejected)]
        let asked = prompts().isEmpty ? named(PartNames.chats + PartNames.documents).prefix(1).map(\.self) : prompts()
        var input = promptParts(asked.filter(\.isInAllSplits))
        if asked.isEmpty || !asked[0].isInAllSplits {
            guard chosen.isInAllSplits else { return nil }
            if chosen.form == .chat {
                input = inputParts(chosen, .prompt) + input
            } else {
                input.insert(ExamplePart(chosen.name, .prompt, .sharedStart(with: rejected.name)), at: 0)
                target = [
                    ExamplePart(chosen.name, .chosen, .ownEnd(after: rejected.name)),
                    ExamplePart(rejected.name, .rejected, .ownEnd(after: chosen.name)),
                ]
            }
        }
        return Outcome(schema: ExampleSchema(.preference, input: input, target: target))
    }

    func chat() -> Outcome? {
        let chats = shared.filter { $0.form == .chat && !isResponse($0) && !PartNames.systems.contains($0.word) }
        let preferred = named(PartNames.chats + PartNames.prompts) { column in chats.contains { $0.name == column.name }
        }
        guard let chat = preferred.first ?? chats.min(by: { $0.name < $1.name }) else { return nil }
        let responses = candidates.filter(isResponse).map { targetPart($0, .response) }
        // Other chats in the row are alternatives, as in a comparison of two models.
        let others = chats.filter { $0.name != chat.name }
        let replies = [targetPart(chat, responses.isEmpty ? .response : .other)] + others.map { targetPart($0, .other) }
        return judged(.chat, input: promptParts([chat], besides: others), target: responses + replies)
    }

    func completion() -> Outcome? {
        let responses = named(PartNames.responses, where: isResponse)
        guard !responses.isEmpty else { return nil }
        var asked = prompts(besides: responses)
        if asked.isEmpty {
            // A review with a summary and a rating is a text with a label.
            guard label == nil || responses.contains(where: { $0.name == label?.column }) else { return nil }
            asked = Array(
                named(PartNames.documents) { $0.isInAllSplits && ($0.form == .prose || $0.isFreeText) }.prefix(1))
            guard !asked.isEmpty else { return nil }
        }
        var schema = ExampleSchema(
            .completion, input: promptParts(asked, besides: responses),
            target: responses.map { targetPart($0, .response) })
        let sources = schema.input.map(\.source)
        if !candidates.contains(where: { sources.contains($0.name) && $0.forms.isVaried }),
            mediaParts(in: shared, areAskedAbout: true).isEmpty
        {
            // Stock questions are about something else in the row.
            let subjects = unused(by: schema).filter { $0.isInAllSplits && $0.forms.isFreeText }
            guard !subjects.isEmpty else { return nil }
            schema.input += subjects.flatMap { inputParts($0, .context) }
        }
        return judged(.completion, input: schema.input, target: schema.target)
    }

    /// A label that judges the completion makes that a part of the input.
    private func judged(_ shape: ExampleSchema.Shape, input: [ExamplePart], target: [ExamplePart]) -> Outcome {
        let isComplete = target.allSatisfy { part in shared.contains { $0.name == part.source } }
        guard let judgement, isComplete else {
            return Outcome(schema: ExampleSchema(shape, input: input, target: target))
        }
        var input = input
        input[0].isDecisive = true
        return Outcome(schema: ExampleSchema(.unpairedPreference, input: input + target), label: judgement)
    }

    func tokens() -> Outcome? {
        let lists = candidates.filter { $0.form == .list || $0.form == .numberList }
        let spaced = named(["tokens", "words"]) { $0.form == .prose || $0.form == .phrase }
        let listed = named(PartNames.tokens) { $0.form == .list }
        if listed.isEmpty,
            let ids = named(PartNames.tokenIDs, where: { $0.isInAllSplits && $0.form == .numberList }).first,
            let labels = named(["labels"], where: { $0.form == .numberList }).first
        {
            return Outcome(
                schema: ExampleSchema(
                    .tokens, input: [ExamplePart(ids.name, .tokens, .words)],
                    target: [ExamplePart(labels.name, .tags, .words)]))
        }
        guard let tokens = (listed + spaced).first(where: \.isInAllSplits) else { return nil }
        // A short set of tags labels the whole sentence.
        let tags = (tokens.form == .list ? lists : candidates.filter(\.forms.isText)).filter {
            $0.name != tokens.name && PartNames.isTags($0.word) && !$0.forms.isTagList
                && (tokens.form == .list || $0.forms.isVaried && $0.word != "label")
        }
        // Without tags, the tokens are the example only if the row has little else.
        guard !tags.isEmpty || tokens.form == .list && shared.count <= Self.maxOtherColumns else { return nil }
        let schema = ExampleSchema(
            tags.isEmpty ? .text : .tokens, input: [ExamplePart(tokens.name, .tokens, .words)],
            target: tags.map { ExamplePart($0.name, .tags, .words) })
        return Outcome(schema: schema, label: tags.contains { $0.name == label?.column } ? nil : label?.column)
    }

    func retrieval() -> Outcome? {
        guard let query = named(PartNames.queries).first(where: \.isInAllSplits),
            let positive = named(PartNames.positives).first(where: \.forms.isVaried)
        else { return nil }
        let negatives = candidates.filter { PartNames.isNegative($0.word) && $0.forms.isText }
        let target = [targetPart(positive, .positive)] + negatives.map { targetPart($0, .negative) }
        return Outcome(schema: ExampleSchema(.retrieval, input: inputParts(query, .prompt), target: target))
    }

    /// The data does not say which way it is translated, so a sentence of any language must not recur.
    func translation() -> Outcome? {
        var sides = shared.filter { PartNames.languages.contains($0.word) && $0.forms.isText && $0.forms.isVaried }
            .map { (language: $0.word, part: ExamplePart($0.name, .text)) }
        if let nested = named(["translation"], where: { $0.isInAllSplits && $0.form == .object }).first {
            sides = nested.forms.keys.map { ($0, ExamplePart(nested.name, .text, .field($0))) }
        }
        guard sides.count > 1 else { return nil }
        func rank(_ language: String) -> (Int, String) { (["en", "english"].contains(language) ? 0 : 1, language) }
        var parts = sides.sorted { rank($0.language) < rank($1.language) }.map(\.part)
        for index in parts.indices { parts[index].isDecisive = true }
        return Outcome(schema: ExampleSchema(.translation, input: [parts[0]], target: Array(parts.dropFirst())))
    }

    func multipleChoice() -> Outcome? {
        let lettered = Dictionary(grouping: shared.filter { $0.form != .empty }) { PartNames.choiceStem($0.word) }
            .filter {
                $0.key != nil && $0.value.count > 1 && $0.value.contains { $0.forms.isText && $0.forms.isVaried }
            }
        let listed = named(PartNames.choices) { $0.isInAllSplits && ($0.forms.isText || $0.form == .numberList) }
        let choices = listed.isEmpty ? lettered.values.joined().sorted { $0.word < $1.word } : [listed[0]]
        let texts = named(["goal", "sentence", "premise", "ctx", "text"]) { $0.isInAllSplits && $0.form == .prose }
        let asked = prompts().isEmpty ? Array(texts.prefix(1)) : prompts()
        guard !choices.isEmpty, !asked.isEmpty else { return nil }
        let input = promptParts(asked) + choices.map { targetPart($0, .choices) }
        let answer = named(PartNames.choiceLabels) { _ in true }.first
        // Beside an answer, a column such as `category` is the topic of the question.
        let label = label.flatMap {
            $0.choice == .given || answer == nil || RoleNames.suggestsTarget($0.column) ? $0 : nil
        }
        // An answer that repeats the text of a choice is no class.
        if let answer, answer.forms.isVaried, label.map({ $0.column == answer.name }) ?? true {
            return Outcome(
                schema: ExampleSchema(.multipleChoice, input: input, target: [targetPart(answer, .response)]))
        }
        return Outcome(schema: ExampleSchema(.multipleChoice, input: input), label: label?.column ?? answer?.name)
    }

    func texts() -> Outcome? {
        let symmetric = pair(PartNames.symmetricPairs) ?? suffixedPair()
        if let (a, b) = symmetric ?? pair(PartNames.orderedPairs), a.isInAllSplits, b.isInAllSplits,
            a.forms.isVaried || b.forms.isVaried
        {
            return textsOutcome([a, b], isUnordered: symmetric != nil && !isAboutEntailment)
        }
        let free = shared.filter { $0.isFreeText && $0.name != label?.column }
        let alternatives = free.filter { $0.word.hasSuffix("_a") || $0.word.hasSuffix("_b") }
        if alternatives.count == 2, free.count > 2, Set(alternatives.map { $0.word.dropLast() }).count == 1 {
            // Two answers to one prompt, with a label that says which is better.
            var found = textsOutcome(free.sorted { $0.name < $1.name }, isUnordered: false)
            for (index, part) in found.schema.input.enumerated() {
                found.schema.input[index].isDecisive = !alternatives.contains { $0.name == part.source }
            }
            return found
        }
        guard free.count > 1, shared.count - free.count <= Self.maxOtherColumns + 1 else { return nil }
        // A column that is called the text, and tells rows apart, is the example. Its title or comment is not.
        let main = named(RoleNames.texts.filter { !PartNames.prompts.contains($0) && $0 != "title" }) {
            $0.form == .prose
        }
        guard main.first?.forms.isMostlyDistinct != true else { return nil }
        let lengths = free.map(\.forms.meanLength)
        let areAlike = free.count == 2 && lengths.max()! * 4 <= lengths.min()! * 5
        return textsOutcome(free.sorted { $0.name < $1.name }, isUnordered: areAlike && !isAboutEntailment)
    }

    /// The fullest pair with names such as `sentence_a_ja` and `sentence_b_ja`.
    private func suffixedPair() -> (Candidate, Candidate)? {
        let names = shared.flatMap { column in
            PartNames.symmetricPairs.filter { column.word.hasPrefix($0.0 + "_") }
                .map { (column.word, $1 + column.word.dropFirst($0.count)) }
        }
        return names.sorted(by: <).compactMap { pair([$0]) }.filter { $0.forms.isFreeText && $1.forms.isFreeText }
            .max { $0.0.forms.filled < $1.0.forms.filled }
    }

    private func textsOutcome(_ columns: [Candidate], isUnordered: Bool) -> Outcome {
        var schema = ExampleSchema(isUnordered ? .pair : .texts, input: columns.flatMap { inputParts($0, .text) })
        schema.isUnordered = isUnordered
        let rest = unused(by: schema)
        let score = named(PartNames.scores) { $0.form == .number }.first
        // A number that differs in most rows is more likely to count them.
        let classes = rest.count == 1 && rest[0].form == .number && !rest[0].forms.isVaried ? rest[0].name : nil
        let known = label?.column ?? score?.name
        for (index, part) in schema.input.enumerated() {
            // Without a label, one of the texts is the target, and either may be the input.
            let isPrompt = ["prompt", "instruction"].contains(ColumnName.snakeCased(part.source))
            schema.input[index].isDecisive = part.role == .text && (isPrompt || rest.isEmpty)
        }
        return Outcome(schema: schema, label: known ?? classes, labelChoice: known == nil ? .byValues : .byName)
    }

    func pictures() -> Outcome? {
        let pictures = pictureColumns(in: shared)
        guard !mediaParts(in: shared, areAskedAbout: !prompts().isEmpty).isEmpty else { return nil }
        let texts = shared.filter { $0.forms.isFreeText && $0.name != label?.column }
        let captions = named(["caption", "captions", "sentences", "description", "alt_text"]).prefix(1).map(\.self)
        // The address of an article's picture is about the article.
        if !pictures.isEmpty, pictures.allSatisfy({ $0.form == .pictureURL }), !texts.isEmpty, captions.isEmpty {
            return nil
        }
        let asked = prompts().isEmpty && label != nil ? texts : prompts()
        let described = asked.isEmpty ? captions.isEmpty ? texts : captions : []
        let schema = ExampleSchema(
            .picture, input: asked.flatMap { inputParts($0, .prompt) },
            target: described.map { targetPart($0, .response) })
        return Outcome(schema: schema, label: label?.column)
    }
}
