internal import CoreAlgorithms
internal import QuorumCore
internal import TableIO

extension ExampleSchema {
    private static let maxInstructions = 10
    private static let minRowsPerInstruction = 5

    /// The parts of a form's tasks. Replies are the target, so that the same prompt with other replies is a leak.
    init(_ form: Form, in splits: [Dataset.Split]) {
        let stored = form.fields.dropFirst(form.medium == .audio ? 1 : 0)
        // "Which is true?" with other choices is another question.
        let choices = Set(form.questions.filter(\.kind.isChoice).flatMap(\.options))
        var replies = stored.filter { $0.type.isText && form.isReply($0) }
        let rows = splits.reduce(0) { $0 + $1.rowCount }
        let counted = stored.map { (field: $0, values: $0.distinctCount(in: splits)) }
        let areToldApart =
            form.medium == .audio || counted.contains { !replies.contains($0.field) && $0.values * 2 > rows }
        // A value that many tasks share is an instruction, which makes no two of them alike.
        var fields = counted.filter { field, values in
            let limit = areToldApart && !field.isPassage ? Self.maxInstructions : 1
            return values > limit || rows < values * Self.minRowsPerInstruction
        }.map(\.field)
        if fields.isEmpty, form.medium == .text { fields = Array(stored) }
        let hasPrompt = fields.contains { !replies.contains($0) && !$0.isSystemMessage }
        if !hasPrompt { replies = [] }
        self.init(.texts)
        isUnordered = !hasPrompt && (form.hasSides || form.questions.contains { $0.kind == .ranking })
        let hasFiles = form.fields.contains(where: \.type.isFile)
        for field in fields {
            let name = field.column(in: splits[0].table)
            if field.type.isFile {
                input.append(ExamplePart(name, .picture, field.type == .image ? .pictures : .recordings))
            } else if field.type == .chat, !field.isList {
                input += [
                    ExamplePart(name, .prompt, .prompts), ExamplePart(name, .system, .system),
                    ExamplePart(name, .opening, .opening),
                ]
                target.append(ExamplePart(name, .other, .replies))
            } else if replies.contains(field) {
                target.append(ExamplePart(name, .response, field.isList ? .lines : .cell))
            } else if choices.contains(field.name) {
                input.append(ExamplePart(name, .choices, field.isList ? .lines : .cell))
            } else {
                var part = ExamplePart(name, field.isSystemMessage ? .system : .text, field.isList ? .lines : .cell)
                part.isDecisive = name == "prompt" && !hasFiles && choices.isSubset(of: replies.map(\.name))
                input.append(part)
            }
        }
        // Different recordings of the same words are different examples. The checks of audio find the copies.
        if form.medium == .audio, hasParts { input.append(ExamplePart("id", .picture, .lines)) }
        shape = !hasParts ? .recording : !hasInputText ? .picture : target.isEmpty ? .texts : .completion
        replaced = Set(parts.flatMap { [$0.source, $0.column] })
    }
}

extension FormField {

    /// An embedded file is read as `NAME.bytes` and `NAME.path`.
    func column(in table: Table) -> String { table[name] == nil ? name + ".bytes" : name }

    fileprivate var isPassage: Bool { type.isFile || PartNames.contexts.contains(ColumnName.snakeCased(name)) }

    fileprivate func distinctCount(in splits: [Dataset.Split]) -> Int {
        var hashes: Set<UInt64> = []
        for case let cells? in splits.map({ $0.table[column(in: $0.table)]?.asText() }) {
            for row in 0..<cells.count {
                hashes.insert(cells.cell(row).withUnsafeBytes { ByteHash.hash($0, seed: 0) })
            }
        }
        return hashes.count
    }
}
