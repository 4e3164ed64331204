internal import Consensus
package import QuorumCore

/// Which questions of another tool's export answer those of a form.
package struct FormMapping {
    /// What the export calls each question of the form that it answers.
    package private(set) var controls: [String: String] = [:]
    private let export: ToolExport
    private let form: Form
    /// The question for which the export's own reading of an answer is enough, and its counterpart.
    private var direct: (question: QuestionSettings, exported: ExportedQuestion?)?

    /// A question is found by the name that the user chose, or by its own. Label Studio lets a control have the name of
    /// a field, and a form made from it then adds `_answer`. Where there can be no doubt, the name does not matter: for
    /// a form's only question, its only spans and its only relations.
    package init(of export: ToolExport, to form: Form, chosen: [String: String], readsAnswers: Bool) throws(ToolExport
        .ChoiceError)
    {
        (self.export, self.form) = (export, form)
        guard readsAnswers else { return }
        let known = Set(export.questions.map(\.name))
        for question in form.named.questions {
            let plain = String(question.name.dropLast("_answer".count))
            let names =
                [question.name] + (form[field: plain] != nil && question.name == plain + "_answer" ? [plain] : [])
            let label = question == form.mainQuestion ? export.chosenQuestion : nil
            controls[question.name] = chosen[question.name] ?? label ?? names.first(where: known.contains)
        }
        if let question = Self.directQuestion(of: form) {
            var exported = export.questions.first { $0.name == controls[question.name] }
            if exported == nil, let likely = try export.question(for: question.schema),
                !controls.values.contains(likely.name)
            {
                exported = likely
            }
            (direct, controls[question.name]) = ((question, exported), exported?.name)
            return
        }
        for question in form.questions where controls[question.name] == nil && question.each == nil {
            let isSole =
                [.span, .relations].contains(question.kind) && form.questions.count { $0.kind == question.kind } == 1
            guard isSole || question == form.mainQuestion else { continue }
            let candidates =
                question.kind == .relations
                ? ["relation", "relations"].filter(known.contains)
                : export.likelyQuestions(for: question.schema).filter { $0.fits(question.kind) }.map(\.name)
            let free = candidates.filter { !controls.values.contains($0) && form[field: $0] == nil }
            if free.count == 1 { controls[question.name] = free[0] }
        }
    }

    /// Whether the export must be read with `Choices.keepsOriginals`.
    package static func needsOriginals(_ form: Form) -> Bool {
        form.questions.count > 1 || directQuestion(of: form) == nil
    }

    /// The export locates spans in the field that it takes for the text, which a form may have chosen otherwise.
    private static func directQuestion(of form: Form) -> QuestionSettings? {
        form.plainQuestion.flatMap { $0.kind != .span || $0.on == "text" ? $0 : nil }
    }

    /// Each response as a whole answer. A model's suggestions for several questions become one prediction.
    package func readings(of record: ExportedRecord, about fields: TaskFields, items: [String: [LabelStudioItem]])
        -> [ResponseReading]
    {
        var joined: [ExportedResponse] = []
        for response in record.responses where joined.indices.allSatisfy({ !joined[$0].absorb(suggestion: response) }) {
            joined.append(response)
        }
        return ResponseReading.keepingLatest(joined.compactMap { reading(of: $0, about: fields, items: items) })
    }

    private func reading(of response: ExportedResponse, about fields: TaskFields, items: [String: [LabelStudioItem]])
        -> ResponseReading?
    {
        if let reason = response.omission { return ResponseReading(response, omission: reason) }
        var known = FormAnswer()
        var segments: [LabelStudioResult.Segment] = []
        if let (question, exported) = direct {
            let own = export.reading(of: response, for: exported, as: question.kind, labels: question.labels)
            guard let value = own?.answer?.answer(of: question.kind) else { return own }
            known[question] = [value]
            segments = own?.segments ?? []
        }
        do {
            let read = try FormResponse(
                response, to: form, about: fields, items: items, controls: controls, known: known)
            var reading = ResponseReading(response, answer: .text(form.answer(of: read.answer)))
            reading.droppedRelations = read.droppedRelations
            // A comment cannot be divided among tasks as the words can.
            if read.answer == known { reading.segments = segments }
            return reading
        } catch {
            return ResponseReading(response, omission: error.message)
        }
    }
}
