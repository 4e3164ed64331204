internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// A file with one model's predictions: the output of `quorum predict`, or any table.
struct PredictionTable {
    private static let columnNames = [
        "prediction", "predictions", "predicted", "pred", "preds", "y_pred", "predicted_label", "pred_label",
    ]

    let path: String
    let table: Table
    let answers: Column
    let model: String?
    /// The question, and the column with the spans or segments that its answers refer to by position.
    var regions: (question: String, column: Column)?

    init(_ path: String, column: String?, target: String) throws {
        try self.init(ModelPredictions(path: path, column: column), target: target)
    }

    /// - Parameter target: The data's column with the true answers. Its name comes late, as the file may repeat them.
    init(_ given: ModelPredictions, target: String) throws {
        let (path, table, column) = (given.origin, given.table, given.column)
        let similar = table.columns.map { ColumnName.snakeCased($0.name) }.filter(Self.namesPredictions)
        let usual = Self.columnNames + HeardTexts.columnNames + similar + ["label", ColumnName.snakeCased(target)]
        let named = usual.compactMap { name in table.columns.first { ColumnName.snakeCased($0.name) == name } }
        let others = table.columns.filter { $0.name.lowercased() != "id" }
        guard let answers = column.map({ table[$0] }) ?? named.first ?? (others.count == 1 ? others[0] : nil) else {
            throw DatasetError(
                "no_column", path,
                "there is no column '\(column ?? "prediction")'; give that name to the one with the predictions, among "
                    + "\(table.columns.map(\.name).joined(separator: ", "))")
        }
        let models = table["model"].map { Set((0..<table.rowCount).compactMap($0.text)) } ?? []
        (self.path, self.table, self.answers) = (path, table, answers)

        model = given.model ?? (models.count == 1 ? models.first : nil)
    }

    /// True for `predicted_intent` and `model_output`, but not for `pred_score`.
    private static func namesPredictions(_ name: String) -> Bool {
        let words = Set(name.split(separator: "_").map(String.init))
        return
            (!words.isDisjoint(with: columnNames) || ["model_output", "model_answer", "generated_text"].contains(name))
            && words.isDisjoint(with: [
                "id", "score", "scores", "prob", "probs", "proba", "probability", "confidence", "time",
            ])
    }

    /// The column of this name, in whatever case, unless it has the predictions.
    func key(_ name: String) -> String? {
        let column =
            table[name] ?? table.columns.first { ColumnName.snakeCased($0.name) == ColumnName.snakeCased(name) }
        return column?.name == answers.name ? nil : column?.name
    }

    func answer(_ row: Int) -> String {
        let cell = answers.text(row) ?? ""
        guard let (question, column) = regions, let own = TrueAnswers.list(cell) else { return cell }
        let marked = column.text(row).flatMap(TrueAnswers.list) ?? []
        return JSONTree.object([question: .array(own), column.name: .array(marked)]).json
    }

    /// The words of a transcribed chunk with their times in the recording, or nil if the model gave none.
    func timedWords(_ row: Int) -> [(word: String, time: Double)]? {
        let words = table["words"]?.text(row).flatMap { JSONTree($0) }?.elements ?? []
        let timed = words.compactMap { word in
            word["time"]?.numeral.flatMap { Double($0) }.map { (word: word["word"]?.text ?? "", time: $0) }
        }
        return timed.isEmpty && !answer(row).isEmpty ? nil : timed
    }
}
