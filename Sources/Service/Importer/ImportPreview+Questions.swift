internal import DatasetReader
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportPreview {
    /// A control, question or column of answers, and the project that would suit it.
    struct Question: Encodable, Sendable {
        struct Scale: Encodable, Sendable {
            let min: Int
            let max: Int
        }

        let name: String
        var kinds: [String]
        var labels: [String]
        var votes: Int
        var answers: Int
        var scale: Scale?

        init(_ question: ExportedQuestion, areRecordings: Bool) {
            name = question.name
            kinds = question.kinds.filter { $0.medium ?? .text == .text || areRecordings }.map(\.rawValue)
            labels = question.labels
            votes = question.votes
            answers = question.answers
            scale = question.scale.map { Scale(min: $0.lowerBound, max: $0.upperBound) }
        }
    }

    private static let maxQuestions = 200
    private static let maxTotalLabelBytes = 60_000

    /// The columns of another tool's export are the fields of its items.
    init(_ export: ToolExport, format: String, for project: Project?, _ settings: ImportSettings, _ isWhole: Bool) {
        let fields = export.fields
        let names = Array(fields.all.prefix(Self.maxColumns))
        var roles: [ImportRole: String] = [:]
        for role in [ImportRole.a, .b, .group] where names.contains(settings.columns[role]) {
            roles[role] = settings.columns[role]
        }
        let areRecordings = project?.medium.map { $0 == .audio } ?? fields.areRecordings
        roles[.text] = areRecordings ? fields.recordings.first : fields.text
        let rows = export.records.prefix(Self.maxRows).map { record in names.map { record.data[$0]?.cell ?? "" } }
        self.init(tool: format, columns: names, rows: rows, roles: roles)
        let likely = export.likelyQuestions(for: project.map { $0.form.mainQuestion?.schema ?? $0.answers })
        let others = export.questions.filter { other in
            other.answers > 0 && !(other.isUncertain && other.isFreeText) && !likely.contains { $0.name == other.name }
        }
        describe((likely + others).map { Question($0, areRecordings: areRecordings) })
        form = FormProposal(records: export.records.prefix(200).map(\.data))
        media = areRecordings ? "audio" : "text"
        subjects = (export.tool.namesAnnotators ? [.items] : [ImportSubject.items, .predictions, .gold]).map(\.rawValue)
        (records, isComplete) = (export.rowCount, isWhole)
    }

    /// Describes the labels of a plain table, and its votes if it names annotators.
    mutating func describeAnswers(in table: Table, _ columns: ItemColumns) {
        let answerColumns = columns.perAnnotator.isEmpty ? [columns.label].compactMap { $0 } : columns.perAnnotator
        guard let name = answerColumns.first?.name else { return }
        let areVotes = columns.annotator != nil || !columns.perAnnotator.isEmpty
        let exclusions = ExcludedAnswers(table)
        var items: [[String?]: (answers: [ExportedAnswer], annotators: Set<String>)] = [:]
        for row in 0..<table.rowCount where exclusions.reason(row) == nil {
            let text = columns.text?.cell(row)
            let id = (columns.id ?? columns.taskReference)?.cell(row)
            let item = id.map { [$0] } ?? [text, columns.a?.cell(row), columns.b?.cell(row)]
            for column in answerColumns {
                guard let value = column.value(row)?.decoded, value != .string(""),
                    let answer = try? ExportedAnswer(value, about: text)
                else { continue }
                items[item, default: ([], [])].answers.append(answer)
                if areVotes { items[item]?.annotators.insert(columns.annotator?.cell(row) ?? column.name) }
            }
        }
        var question = ExportedQuestion(name: name)
        for item in items.values { question.add(item.answers, votes: item.annotators.count) }
        guard question.answers > 0 else { return }
        questions = [Question(question, areRecordings: false)]
        summariseQuestions()
        if areVotes { subject = ImportSubject.annotations.rawValue }
    }

    /// Adds the preview of another file of the same set, such as the next annotator's of a doccano export.
    mutating func merge(_ other: ImportPreview) {
        records += other.records
        isComplete = isComplete && other.isComplete
        var merged = questions
        for question in other.questions {
            guard let index = merged.firstIndex(where: { $0.name == question.name }) else {
                merged.append(question)
                continue
            }
            let known = merged[index]
            merged[index].labels += question.labels.filter { !known.labels.contains($0) }
            merged[index].answers += question.answers
            merged[index].votes =
                tool == LabelingTool.doccano.rawValue ? known.votes + question.votes : max(known.votes, question.votes)
            merged[index].kinds = known.kinds.filter(question.kinds.contains)
            merged[index].scale = known.scale.flatMap { own in
                question.scale.map { .init(min: min(own.min, $0.min), max: max(own.max, $0.max)) }
            }
        }
        describe(merged)
    }

    mutating func describe(_ all: [Question]) {
        var room = Self.maxTotalLabelBytes
        questions = all.prefix(Self.maxQuestions).map { question in
            var question = question
            room -= question.labels.reduce(0) { $0 + $1.utf8.count + 3 }
            if room < 0 { question.labels = [] }
            return question
        }
        if tool != nil { controls = questions.map(\.name) }
        summariseQuestions()
    }

    private mutating func summariseQuestions() {
        guard let first = questions.first else { return }
        (kinds, labels, votes) = (first.kinds, first.labels, first.votes)
    }
}
