internal import Consensus
internal import Crypto
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// Converts raw field values to the parts of an item, with all validation that needs no database.
struct ItemFields {
    private static let maxNameLength = 200
    private static let maxTextLength = 1_000_000
    private static let maxAnswerLength = 1_000_000
    /// Starts the name of a default group.
    static let groupPrefix = "item-"

    var path: String
    let project: Project
    let settings: ImportSettings
    // Those of the form, which each row asks for.
    let fieldsOfCells: [FormField]
    let fieldsInMetadata: [FormField]
    /// One for each question.
    private let spellings: [AnswerSpelling]
    private let mainSpelling: AnswerSpelling?

    init(path: String, project: Project, settings: ImportSettings) {
        self.path = path
        self.project = project
        self.settings = settings
        fieldsOfCells = Array(project.form.fieldsOfCells)
        fieldsInMetadata = project.form.fieldsInMetadata
        spellings = project.questions.map { AnswerSpelling($0) }
        mainSpelling = project.form.mainQuestion.map(AnswerSpelling.init)
    }

    /// The error for a table of texts in a project of recordings.
    var missingRecording: ImportError {
        ImportError(
            "missing_column", path, field: project.form.fields[0].name,
            project.form.plainKind == .transcription
                ? "this is an audio project; give each row its recording or its task ID, or keep only start, end "
                    + "and text"
                : "no column names recordings; add one, and import the table together with them")
    }

    /// Identifies an item by its ID, its task ID, its task number, or a hash of its content, in that order.
    func reference(
        id: String?, task: String?, number: Int? = nil, content: ImportedContent?, row: Int
    ) throws(ImportError) -> ItemReference {
        if let id { return .item(try validatedName(id, row, settings.columns.id)) }
        if settings.subject != .items, let task {
            guard let taskID = TaskID(task) else {
                throw error(
                    row, settings.columns.task, "\"\(task)\" is not a task ID; give one, or an item's id")
            }
            return .task(taskID)
        }
        if let number { return .taskNumber(number) }
        guard let content else {
            throw error(
                row, settings.columns.id,
                "it is empty; name the item in the column \"\(settings.columns.id)\", or its task in "
                    + "\"\(settings.columns.task)\"")
        }
        return .item(Self.defaultID(Self.digest(of: content)))
    }

    /// Reads a task's number, with or without the `#` that the pages show. New items have none.
    func taskNumber(_ cell: String?, row: Int) throws(ImportError) -> Int? {
        guard let cell, settings.subject != .items else { return nil }
        guard let number = Int(cell.trimmingPrefix("#")), number > 0 else {
            throw error(
                row, settings.columns.taskNumber, "\"\(cell)\" is not a task number; give one as the pages show it")
        }
        return number
    }

    /// - Parameters:
    ///   - label: nil to use the label with the highest of `scores`.
    ///   - score: a number from 0 to 1.
    ///   - scores: a JSON object with a score for each label.
    func prediction(
        label: String?, score: String?, scores: String?, model: String?, words: [WordConfidence] = [],
        reason: String? = nil, labelField: String, row: Int
    ) throws(ImportError) -> NewPrediction {
        let model = try modelName(model, row)
        let probabilities = try scores.map { (text) throws(ImportError) in try self.scores(text, row) }
        // The label that sorts first wins a tie.
        let best = probabilities?.max { ($0.value, $1.key) < ($1.value, $0.key) }
        let answer = try answer(label ?? best?.key, row, labelField)
        let confidence = try score.flatMap { (text) throws(ImportError) in try self.score(text, row) }
        let uncertainty =
            probabilities.map { PredictionUncertainty(scores: $0.values.sorted()) }
            ?? confidence.map(self.uncertainty)
        let own = probabilities.flatMap { scores in project.form.mainValue(in: answer).flatMap { scores[$0] } }
        return NewPrediction(
            model: model, label: answer, score: confidence ?? own, uncertainty: uncertainty,
            words: words, reason: reason.flatMap(PredictionReason.init))
    }

    func uncertainty(ofScore score: Double) -> PredictionUncertainty {
        PredictionUncertainty(
            score: score, among: (mainSpelling?.question.question ?? project.question).valueType.choiceCount)
    }

    func modelName(_ cell: String?, _ row: Int) throws(ImportError) -> String {
        guard let model = cell ?? settings.model else {
            throw error(
                row, settings.columns.model,
                "the prediction has no model name; add the column, or give the model's name with the import")
        }
        return try validatedName(model, row, settings.columns.model)
    }

    func annotation(
        annotator: String?, answer: String?, at: Timestamp?, row: Int
    ) throws(ImportError) -> ImportedAnnotation {
        ImportedAnnotation(
            annotator: try self.annotator(annotator, row), answer: try self.answer(answer, row, settings.columns.label),
            at: at)
    }

    /// The name of the annotator's account.
    func annotator(_ name: String?, _ row: Int) throws(ImportError) -> String {
        let name = try validatedName(name ?? "", row, settings.columns.annotator)
        return settings.users[name] ?? name
    }

    /// Checks an answer's length and labels, and corrects their spelling. The question validates it later.
    func answer(_ value: String?, _ row: Int, _ field: String) throws(ImportError) -> String {
        let answer = try required(value, row, field)
        // The segments and words of a long meeting are limited only like a text.
        guard answer.utf8.count <= Self.maxAnswerLength || project.asksForSegments else {
            throw error(row, field, "the answer has \(answer.utf8.count) bytes; give at most \(Self.maxAnswerLength)")
        }
        let whole = project.form.named.questions.isEmpty ? nil : JSONTree.string(answer).decoded.members
        if let mainSpelling, whole == nil || whole?["answer_start"] != nil {
            let value = try corrected(.string(answer), by: mainSpelling, row, field)
            return project.form.answer(ofMain: value) ?? answer
        }
        guard var members = whole else { return answer }

        for spelling in spellings {
            let name = spelling.question.name
            guard let value = members[name] else { continue }
            members[name] = value.isBlank ? nil : try corrected(value, by: spelling, row, name)
        }
        return JSONTree.object(members).json
    }

    private func corrected(
        _ value: JSONTree, by spelling: AnswerSpelling, _ row: Int, _ field: String
    ) throws(ImportError) -> JSONTree {
        do {
            return try spelling.corrected(value)
        } catch {
            throw self.error(row, field, error.message)
        }
    }

    /// Returns nil for a missing-value marker such as `NaN`.
    private func score(_ text: String, _ row: Int) throws(ImportError) -> Double? {
        if MissingMarker.matches(text: text) { return nil }
        // A score is at most 1, so a comma must be a decimal separator.
        guard let score = Double(text.replacing(",", with: ".")), (0...1).contains(score) else {
            throw error(row, settings.columns.score, "\"\(text)\" is not a score; give a number from 0 to 1")
        }
        return score
    }

    private func scores(_ text: String, _ row: Int) throws(ImportError) -> [String: Double] {
        guard case .object(let members)? = JSONTree(text) else {
            throw error(
                row, settings.columns.scores,
                "\"\(text.prefix(60))\" is not a JSON object such as {\"yes\": 0.9, \"no\": 0.1}")
        }
        var scores: [String: Double] = [:]
        for (label, value) in members {
            guard case .number(let number) = value, let score = Double(number), (0...1).contains(score) else {
                throw error(row, settings.columns.scores, "the score of \"\(label)\" is not a number from 0 to 1")
            }
            scores[mainSpelling?.label(label) ?? label] = score
        }
        guard scores.values.contains(where: { $0 > 0 }) else {
            throw error(row, settings.columns.scores, "no score is above 0; give one for each label")
        }
        return scores
    }

    private func required(_ text: String?, _ row: Int, _ field: String) throws(ImportError) -> String {
        guard let text, Self.hasVisibleText(text) else {
            throw error(row, field, "it is empty; fill it in, or leave the row out")
        }
        return try validated(text, row, field)
    }

    private static func hasVisibleText(_ text: String) -> Bool {
        // Fast path: a printable ASCII character needs no Unicode property lookup.
        if let first = text.utf8.first, (0x21..<0x7F).contains(first) { return true }
        return text.unicodeScalars.contains { !$0.properties.isWhitespace }
    }

    func validated(_ text: String, _ row: Int, _ field: @autoclosure () -> String) throws(ImportError) -> String {
        guard text.utf8.count <= Self.maxTextLength else {
            throw error(row, field(), "it has \(text.utf8.count) bytes; give at most \(Self.maxTextLength)")
        }
        guard !text.containsNUL else { throw error(row, field(), "it contains a NUL character; remove it") }
        return text
    }

    func validatedName(_ text: String, _ row: Int, _ field: String) throws(ImportError) -> String {
        let name = try required(text, row, field)
        guard name.utf8.count <= Self.maxNameLength, !name.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) else {
            throw error(
                row, field,
                "it is longer than \(Self.maxNameLength) bytes or holds a line break; shorten it to one line")
        }
        return name
    }

    func error(_ row: Int, _ field: String, _ message: Message) -> ImportError {
        ImportError("invalid", path, row: row + 1, field: field, message)
    }

    static func defaultGroup(_ text: String, _ pair: TextPair?) -> String {
        groupPrefix + digest(text, pair).withUnsafeBytes { $0.prefix(8).hexadecimal }
    }

    static func digest(_ text: String, _ pair: TextPair?) -> SHA256Digest {
        var digest = SHA256()
        for part in [text, pair?.a, pair?.b] {
            guard var part else { continue }
            // Length prefixes make the encoding unambiguous.
            var length = UInt64(part.utf8.count).littleEndian
            withUnsafeBytes(of: &length) { digest.update(bufferPointer: $0) }
            part.withUTF8 { digest.update(bufferPointer: UnsafeRawBufferPointer($0)) }
        }
        return digest.finalize()
    }
}
