/// Finds the parts of examples from the names and forms of the columns.
///
/// The rules are in `ShapeDetection+Rules.swift`, and the first that applies wins.
struct ShapeDetection {
    /// A column that may hold a part.
    struct Candidate {
        let name: String
        /// The name in snake case.
        let word: String
        let forms: CellForms
        /// Inputs must be in every split, while targets may be withheld.
        let isInAllSplits: Bool

        /// Some datasets store a chat as a list of plain texts.
        var form: CellForms.Form {
            forms.form == .list && PartNames.turnLists.contains(word) && forms.hasSentences ? .chat : forms.form
        }

        /// Whether the cells are sentences, or lists of sentences, that rarely repeat.
        var isFreeText: Bool {
            forms.isFreeText || form == .list && forms.hasSentences && !forms.hasObjects && forms.isVaried
        }
    }

    /// The schema, and the label that goes with it.
    struct Outcome {
        var schema: ExampleSchema
        var label: String?
        var labelChoice = ColumnRoles.Role.Choice.byName
    }

    let candidates: [Candidate]
    /// The label that was specified or detected so far. A detected one may turn out to be a part.
    let label: ColumnRoles.Role?
    /// Whether the label's values speak of entailment, which makes the order of a pair matter.
    let isAboutEntailment: Bool

    /// Returns nil if the examples are plain texts or the rows of a table.
    func outcome() -> Outcome? {
        let rules = [preference, chat, tokens, retrieval, translation, multipleChoice, completion, texts, pictures]
        for rule in rules { if let found = rule() { return completed(found) } }
        return nil
    }

    /// Follows the user's lists. Either may be empty, and is then detected.
    func outcome(input: [String], target: [String]) -> Outcome? {
        let others = candidates.filter { !input.contains($0.name) && !target.contains($0.name) }
        let responses = target.isEmpty ? others.filter(isResponse) : candidates.filter { target.contains($0.name) }
        let prompts = others.filter { $0.isInAllSplits && (isPrompt($0) || $0.forms.isFreeText || $0.form == .chat) }
        let given = input.isEmpty ? prompts : input.compactMap { name in candidates.first { $0.name == name } }
        let narrowed = ShapeDetection(candidates: given + responses, label: label, isAboutEntailment: isAboutEntailment)
        if let found = narrowed.outcome(), Set(found.schema.input.map(\.source)) == Set(given.map(\.name)),
            Set(found.schema.target.map(\.source)).isSuperset(of: responses.map(\.name))
        {
            return found
        }
        let isNested = given.contains { [.chat, .list, .object, .picture, .pictureURL].contains($0.form) }
        let areTexts = given.allSatisfy(\.forms.isText) && given.contains { $0.form == .prose }
        let hasTextTarget = responses.contains(where: \.forms.isText) && given.contains(where: \.forms.isText)
        guard isNested || hasTextTarget || areTexts && given.count > 1 else { return nil }
        let schema = ExampleSchema(
            !responses.isEmpty ? .completion : given.count > 1 ? .texts : .text,
            input: given.flatMap { inputParts($0, .text) }, target: responses.map { targetPart($0, .response) })
        return Outcome(schema: schema, label: label?.column)
    }

    /// Adds the pictures to the input, and further generated texts to the target.
    private func completed(_ found: Outcome) -> Outcome {
        var schema = found.schema
        let rest = unused(by: schema).filter { $0.name != found.label }
        schema.input += mediaParts(in: rest, areAskedAbout: schema.input.contains { $0.role == .prompt })
        if !schema.target.isEmpty, [.completion, .chat].contains(schema.shape) {
            schema.target += rest.filter { $0.forms.isFreeText && !isPrompt($0) && $0.word != "text" }
                .map { targetPart($0, .other) }
            schema.target += named(PartNames.ratings) {
                $0.form == .number && $0.isInAllSplits && $0.name != found.label
            }
            .map { targetPart($0, .other) }
        }
        let placed = (schema.input + schema.target.filter { $0.role != .other }).map(\.source)
        schema.unplacedTexts = candidates.filter { column in
            column.isInAllSplits && (column.isFreeText || isNumberedText(column)) && !placed.contains(column.name)
                && column.name != found.label
                && !PartNames.isCommentary(column.word) && !PartNames.responses.contains(column.word)
        }.map(\.name)
        let keepsLabel = label?.choice == .given
        return Outcome(schema: schema, label: keepsLabel ? label?.column : found.label, labelChoice: found.labelChoice)
    }

    // MARK: - Columns

    func named(_ words: [String], where fits: (Candidate) -> Bool = \.forms.isText) -> [Candidate] {
        words.flatMap { word in candidates.filter { $0.word == word && fits($0) } }
    }

    func pair(_ names: [(String, String)]) -> (Candidate, Candidate)? {
        for (a, b) in names { if let a = named([a]).first, let b = named([b]).first { return (a, b) } }
        return nil
    }

    func unused(by schema: ExampleSchema) -> [Candidate] {
        candidates.filter { candidate in !schema.parts.contains { $0.source == candidate.name } }
    }

    func pictureColumns(in columns: [Candidate]) -> [Candidate] {
        let found = columns.filter { $0.isInAllSplits && ($0.form == .picture || $0.form == .pictureURL) }
        // Hugging Face stores a picture's name beside its bytes.
        return found.filter { path in
            !path.name.hasSuffix(".path")
                || !columns.contains { $0.name == path.name.dropLast(4) + "bytes" && $0.form != .empty }
        }
    }

    /// The pictures, or else the names of the media that a prompt is about.
    func mediaParts(in columns: [Candidate], areAskedAbout: Bool) -> [ExamplePart] {
        let pictures = pictureColumns(in: columns).map { ExamplePart($0.name, .picture, .pictures) }
        guard pictures.isEmpty, areAskedAbout else { return pictures }
        return columns.filter { $0.isInAllSplits && PartNames.refersToMedia($0.word) && $0.form != .prose }
            .map { ExamplePart($0.name, .picture, .lines) }
    }

    /// Whether a column is one of several varied texts that differ in a final digit, as choices and turns do.
    private func isNumberedText(_ column: Candidate) -> Bool {
        func fits(_ other: Candidate) -> Bool {
            other.word.last?.isNumber == true && other.word.dropLast() == column.word.dropLast() && other.forms.isText
                && other.forms.isVaried
        }
        return fits(column) && !column.word.hasPrefix("column_") && candidates.count(where: fits) > 1
    }

    func isPrompt(_ column: Candidate) -> Bool {
        column.forms.isText && (PartNames.prompts + PartNames.contexts).contains(column.word)
    }

    /// Whether a column has the name of a response, and holds more than a few classes.
    func isResponse(_ column: Candidate) -> Bool {
        guard PartNames.responses.contains(column.word), column.name != givenLabel else { return false }
        // Beside a question, a query is its translation to SQL.
        if column.word == "query", named(["question"]).isEmpty { return false }
        if column.form == .number {
            return PartNames.numericResponses.contains(column.word) && column.forms.distinct > 20
        }
        // A code without spaces is an identifier.
        if column.word == "code", column.form != .prose { return false }
        return column.forms.isText && (column.forms.isMostlyDistinct || column.form != .phrase && column.forms.isVaried)
    }

    private var givenLabel: String? { label?.choice == .given ? label?.column : nil }

    /// The label, if it judges a completion instead of being the topic or the source.
    var judgement: String? {
        guard let label, let column = candidates.first(where: { $0.name == label.column }), !isResponse(column) else {
            return nil
        }
        let isBinary = column.forms.distinct == 2 && !PartNames.topics.contains(column.word)
        return RoleNames.genericLabels.contains(column.word) || isBinary ? label.column : nil
    }

    // MARK: - Parts

    /// The prompts, followed by their contexts and system messages.
    func promptParts(_ prompts: [Candidate], besides taken: [Candidate] = []) -> [ExamplePart] {
        func isFree(_ column: Candidate) -> Bool {
            column.isInAllSplits && !(prompts + taken).contains { $0.name == column.name }
        }
        // Other phrases of these names are often categories or references.
        let contexts = named(PartNames.contexts) { column in
            isFree(column) && column.forms.isText
                && (column.form != .phrase || ["input", "context"].contains(column.word))
        }
        let systems = named(PartNames.systems) { isFree($0) && $0.forms.isText }
        return prompts.flatMap { inputParts($0, .prompt) } + contexts.flatMap { inputParts($0, .context) }
            + systems.map { ExamplePart($0.name, .system, $0.form == .prose ? .cell : .lines) }
    }

    func inputParts(_ column: Candidate, _ role: ExamplePart.Role) -> [ExamplePart] {
        switch column.form {
        case .chat:
            [(role, .prompts), (.system, .system), (.picture, .attachments), (.opening, .opening)]
                .map { ExamplePart(column.name, $0, $1) }
        case .picture, .pictureURL: [ExamplePart(column.name, .picture, .pictures)]
        default: [targetPart(column, role)]
        }
    }

    func targetPart(_ column: Candidate, _ role: ExamplePart.Role) -> ExamplePart {
        switch column.form {
        case .chat: ExamplePart(column.name, role, .replies)
        case .list, .numberList, .object: ExamplePart(column.name, role, .lines)
        default: ExamplePart(column.name, role)
        }
    }
}
