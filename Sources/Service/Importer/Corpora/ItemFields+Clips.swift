internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension ItemFields {
    /// A clip's transcript or label in the form in which the project stores it.
    func clipAnswer(_ value: String, fields: String? = nil, row: Int) throws(ImportError) -> String {
        let field = project.form.plainKind == .transcription ? settings.columns.text : settings.columns.label
        var answer = try self.answer(value, row, field)
        if let question = project.form.plainQuestion, question.kind == .multilabel,
            let given = project.form.mainValue(in: answer), CanonicalAnswer.labels(given) == nil
        {
            let labels = question.labels.contains(given) ? [given] : given.split { ",; ".contains($0) }.map(String.init)
            answer = try self.answer(CanonicalAnswer.text(labels: labels), row, field)
        }
        do {
            return try project.question.canonical(answer, in: AnswerContext(metadata: fields, purpose: .prediction))
        } catch {
            throw self.error(row, field, error.reason)
        }
    }
}
