internal import MapReduce
package import TableIO

/// The columns that make up the examples of a table, as measuring finds them.
package struct DetectedExample {
    package struct Part {
        package let column: String
        package let role: ExamplePart.Role
        package let isInput: Bool
        package let isChat: Bool
    }

    /// Sentences under these names are responses, however often they recur.
    private static let replyWords: Set<Substring> = ["response", "reply", "completion"]
    /// The names of classes are shorter than this on average, in bytes.
    private static let minReplyLength = 16
    private static let answerWords = replyWords.union(["answer", "output"])

    /// One for each column with words, the input first. Empty if an example is a plain text or a row of a table.
    package private(set) var parts: [Part] = []
    package private(set) var shape = ExampleSchema.Shape.table
    /// The column of classes, if there is one.
    package private(set) var label: String?

    package init(in table: Table) {
        guard table.rowCount > 0, !table.columns.isEmpty else { return }
        let tables = PartitionedTables(whole: [Dataset.Split(name: "", table: table)], hasReference: false)
        let detection = RoleDetection(ColumnRoles(), in: tables)
        // Detection throws only while a distributed job waits for a summary.
        try? detection.detectColumns(mayHaveParts: true)
        let roles = detection.roles
        shape = roles.schema.shape
        label = roles.label?.column

        let columns = table.columns.compactMap { column in
            (try? tables.forms(column.name).get()).map {
                ShapeDetection.Candidate(
                    name: column.name, word: ColumnName.snakeCased(column.name), forms: $0, isInAllSplits: true)
            }
        }
        var input = roles.schema.input
        var target = roles.schema.target
        if let (prompts, responses) = Self.promptsAndResponses(in: columns) {
            let text = roles.schema.hasParts ? [] : [roles.text?.column].compactMap { $0 }
            input += (prompts + text).filter { !responses.contains($0) }.map { ExamplePart($0, .prompt) }
            target += responses.map { ExamplePart($0, .response) }
        }

        var seen: Set<String> = []
        for (index, part) in (input + target).enumerated() where ![.picture, .tags].contains(part.role) {
            guard let forms = columns.first(where: { $0.name == part.source })?.forms else { continue }
            // Further scores and classes judge the example.
            let isLabel = part.role == .other && (!forms.isText || forms.areClasses)
            guard !isLabel, seen.insert(part.source).inserted else { continue }
            parts.append(
                Part(column: part.source, role: part.role, isInput: index < input.count, isChat: forms.form == .chat))
        }
    }

    /// Finds prompts and responses by their names alone. Measuring passes over those that are short, that all rows share
    /// or that stand beside a label, but a reader needs them.
    private static func promptsAndResponses(in columns: [ShapeDetection.Candidate]) -> ([String], [String])? {
        var prompts = columns.filter { PartNames.prompts.contains($0.word) && $0.forms.isText }.map(\.name)
        let responses = columns.filter { column in
            let noun = column.word.split(separator: "_").last ?? ""
            let isAnswer = answerWords.contains(noun)
            let isWorded = column.form == .prose || column.form == .phrase && column.forms.meanLength >= minReplyLength
            if replyWords.contains(noun), isWorded { return true }
            guard column.form == .prose else { return isAnswer && !prompts.isEmpty && column.forms.isMostlyDistinct }
            return (isAnswer || PartNames.responses.contains(column.word)) && !column.forms.areClasses
        }.map(\.name).filter { !prompts.contains($0) }
        if prompts.isEmpty {
            prompts = columns.filter { PartNames.documents.contains($0.word) && $0.form == .prose }.map(\.name)
        }
        return prompts.isEmpty || responses.isEmpty ? nil : (prompts, responses)
    }
}

extension CellForms {
    /// Whether a few values recur. One constant value tells nothing about a row.
    fileprivate var areClasses: Bool { distinct > 1 && !isVaried }
}
