package import QuorumCore
package import TableIO

/// Another tool's export, as records with their answers. Imports, `consensus` and `measure` all read exports this way.
package struct ToolExport {
    /// The fields that the user chose. The others are detected.
    package struct Choices: Sendable {
        package var id: String?
        /// The field with the text, or with the name of the recording.
        package var text: String?
        package var annotator: String?
        package var question: String?
        /// Whether responses keep their `values` and `regions`, which take much memory.
        package var keepsOriginals = false
        var readsRankings = false

        package init(id: String? = nil, text: String? = nil, annotator: String? = nil, question: String? = nil) {
            self.id = id
            self.text = text
            self.annotator = annotator
            self.question = question
        }
    }

    /// A choice that is missing, or that the file does not offer.
    package struct ChoiceError: Error {
        package let field: String
        package let message: Message
    }

    /// The number of rows from which the items' fields are detected.
    private static let sampleSize = 1000

    package let tool: LabelingTool
    package let fields: ItemFieldNames
    package private(set) var records: [ExportedRecord] = []
    /// The most answered first.
    package private(set) var questions: [ExportedQuestion] = []
    /// The number of rows that are not empty.
    package private(set) var rowCount = 0
    /// The rows that the tool did not write.
    package private(set) var foreignRows: [Int] = []
    /// Sentences without a final period.
    package private(set) var notes: [Message]
    /// The name of the question that the user chose.
    let chosenQuestion: String?
    let voteColumns: VoteColumns.Names

    /// - Complexity: linear in the size of the table. All records are kept in memory.
    package init(_ table: Table, of tool: LabelingTool, _ choices: Choices = Choices()) throws(ChoiceError) {
        let layout = tool.layout(of: table, question: choices.question)
        var choices = choices
        if choices.annotator == nil, !tool.namesAnnotators {
            choices.annotator = ColumnLookup.find("annotator", or: RoleNames.annotators, in: table)
        }
        let rows = (0..<table.rowCount).filter { !table.isEmpty(row: $0) }
        self.tool = tool
        fields = ItemFieldNames(rows.prefix(Self.sampleSize).compactMap(layout.data), specified: choices.text)
        rowCount = rows.count
        notes = layout.notes
        chosenQuestion = choices.question.map(layout.question(inColumn:))
        voteColumns = VoteColumns.Names(
            task: choices.id ?? layout.voteColumns.task, worker: choices.annotator ?? layout.voteColumns.worker)
        for case let name? in [choices.id, choices.annotator] where table[name] == nil && !fields.all.contains(name) {
            throw ChoiceError(
                field: name,
                message: "there is no column '\(name)'; the columns are \(Self.list(table.columns.map(\.name)))")
        }
        if tool == .toloka, voteColumns.worker == nil {
            notes.append("the file names no workers, so each answer counts, and figures about workers mean nothing")
        }
        read(rows, of: table, layout, choices)
        questions = Self.survey(records, layout)
    }

    private mutating func read(_ rows: [Int], of table: Table, _ layout: any ExportLayout, _ choices: Choices) {
        var indexByContent: [[String]: Int] = [:]
        var indexByID: [String: Int] = [:]
        var uses: [String: Int] = [:]
        var reusedIDs = 0
        let identifiesByData = layout.identifiesItemsByData || choices.annotator != nil
        for row in rows {
            guard var data = layout.data(row) else {
                foreignRows.append(row)
                continue
            }
            let chosen = { [data] (name: String) in table.name(in: name, row) ?? data[name]?.name }
            let text = fields.text.flatMap { data[$0]?.name }
            let marked = fields.areRecordings ? text.flatMap { ItemFieldNames.isRecording($0) ? nil : $0 } : text
            var responses = layout.responses(
                row, text: marked ?? (fields.areRecordings ? nil : Self.longestText(in: data)))
            for index in responses.indices where choices.readsRankings { responses[index].readRankings() }
            for index in responses.indices where !choices.keepsOriginals {
                (responses[index].values, responses[index].regions) = ([:], [])
            }
            if let annotator = choices.annotator.flatMap(chosen) {
                for index in responses.indices {
                    if case .person = responses[index].author { responses[index].author = .person(annotator) }
                }
            }
            if let annotator = choices.annotator { data[annotator] = nil }
            let id = choices.id.map(chosen) ?? layout.id(row)
            let content = fields.areRecordings ? fields.locations(in: data).first : text
            let key =
                id.map { [$0, content ?? ""] } ?? (identifiesByData ? [JSONTree.object(data).json] : nil)
            // The row of a rejected answer may lack the item's fields.
            if let index = key.flatMap({ indexByContent[$0] }) ?? id.flatMap({ data.isEmpty ? indexByID[$0] : nil }) {
                records[index].responses += responses
                continue
            }
            if let key { indexByContent[key] = records.count }
            if let id, indexByID.updateValue(records.count, forKey: id) != nil { reusedIDs += 1 }
            let base = id ?? (key == nil ? nil : content) ?? "\(row + 1)"
            var name = base
            while uses[name] != nil {
                uses[base, default: 1] += 1
                name = "\(base)-\(uses[base, default: 1])"
            }
            uses[name] = 1
            records.append(
                ExportedRecord(row: row, id: id == nil ? nil : name, name: name, data: data, responses: responses))
        }
        for index in records.indices { records[index].responses = layout.joined(records[index].responses) }
        if reusedIDs > 0 {
            notes.append("\(reusedIDs) of the file's items have the ID of an earlier one, and get a suffix")
        }
    }

    private static func longestText(in data: [String: JSONTree]) -> String? {
        data.values.compactMap(\.text).max { ($0.utf8.count, $0) < ($1.utf8.count, $1) }
    }

    private static func survey(_ records: [ExportedRecord], _ layout: any ExportLayout) -> [ExportedQuestion] {
        var questions: [String: ExportedQuestion] = [:]
        func new(_ name: String) -> ExportedQuestion { ExportedQuestion(name: name, rank: layout.rank(of: name)) }
        for record in records {
            var answers: [String: [ExportedAnswer]] = [:]
            var people: [String: Set<ExportedResponse.Author>] = [:]
            for response in record.responses where response.omission == nil {
                for (name, answer) in response.answers {
                    answers[name, default: []].append(answer)
                    if case .person = response.author { people[name, default: []].insert(response.author) }
                }
                for (name, problem) in response.unreadable where questions[name]?.problem == nil {
                    questions[name, default: new(name)].problem = problem
                }
            }
            for (name, answers) in answers {
                questions[name, default: new(name)].add(answers, votes: people[name]?.count ?? 0)
            }
        }
        return questions.values.sorted { ($1.rank, $1.answers, $0.name) < ($0.rank, $0.answers, $1.name) }
    }

    /// Names for a message: `a, b and c`.
    static func list(_ names: [String]) -> String {
        let shown = names.count > 20 ? names.prefix(20) + ["\(names.count - 20) more"] : names[...]
        guard let last = shown.last, shown.count > 1 else { return shown.first ?? "none" }
        return shown.dropLast().joined(separator: ", ") + " and " + last
    }
}
