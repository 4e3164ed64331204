internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension FormColumns {
    /// Whether a row has an item's ID or content.
    func namesItem(at index: Int) -> Bool {
        roles.id?.cell(index) != nil
            || form.medium == .text && missingField == nil && fields.values.contains { $0.cell(index) != nil }
    }

    /// The uploaded file that a prediction is about, if the row names one instead of a task.
    func file(at index: Int) -> SourcePrediction.File? {
        guard roles.task?.cell(index) == nil, roles.taskNumber?.cell(index) == nil else { return nil }
        // Items often have a `source` of their own, so it counts only if nothing else identifies the row.
        guard let sha256 = roles.sourceSHA256?.cell(index) else {
            return namesItem(at: index) ? nil : roles.source?.cell(index).map { .name($0) }
        }
        return roles.id?.cell(index) != nil && form.plainQuestion == nil ? nil : .sha256(sha256.lowercased())
    }
}

extension ItemFields {
    /// - Parameter item: The row as a prediction for an imported item, if it has an ID or a text.
    func sourcePrediction(
        _ label: String?, for file: SourcePrediction.File, _ columns: ItemColumns, _ index: Int, item: ImportedItem?,
        row: Int
    ) throws(ImportError) -> SourcePrediction {
        let (start, end) = (try offset(columns.start, index, row), try offset(columns.end, index, row))
        if let start, let end, end < start {
            throw error(row, ImportRole.end.rawValue, "\(end) is before the start, \(start); swap them")
        }
        let scores = columns.scores?.cell(index)
        let model = columns.model?.cell(index)
        let words = try words(columns.words?.cell(index), of: transcript(in: label), row: row)
        let prediction =
            if label?.trimmed.isEmpty ?? true, scores == nil {
                NewPrediction(model: try modelName(model, row), label: "", score: nil, uncertainty: nil)
            } else {
                try prediction(
                    label: label, score: columns.score?.cell(index), scores: scores, model: model,
                    words: words.confidences(), reason: columns.reason?.cell(index), labelField: settings.columns.label,
                    row: row)
            }
        let pair = columns.a?.cell(index).flatMap { a in columns.b?.cell(index).map { TextPair(a: a, b: $0) } }
        let text = columns.text?.cell(index)
        return SourcePrediction(
            row: row, file: file, start: start, end: end,
            text: text == nil && pair == nil ? nil : PassageKey(text ?? "", pair: pair), prediction: prediction,
            words: words, item: item)
    }

    /// The text that the words of a row refer to.
    func transcript(in answer: String?) -> String { answer.map { project.form.mainValue(in: $0) ?? $0 } ?? "" }

    private func offset(_ column: Column?, _ index: Int, _ row: Int) throws(ImportError) -> Double? {
        guard let column, let text = column.cell(index) else { return nil }
        guard let offset = Double(text.replacing(",", with: ".")), offset >= 0, offset.isFinite else {
            throw error(row, column.name, "\"\(text.prefix(60))\" is not a position; give seconds, or bytes of a text")
        }
        return offset
    }
}
