internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import Scoring
internal import TableIO

/// The column that predictions are scored against, and how answers of its kind are read.
struct TrueAnswers {
    let column: Column
    let kind: EvaluationOptions.Kind
    /// The rows that have an answer.
    let rows: [Int]
    let split: Dataset.Split
    /// The project's question, or else one that suits the column. nil for plain texts, labels, spans and tags.
    let question: QuestionSettings?
    let form: Form?
    private let options: EvaluationOptions
    private let classNames: ClassLabels?
    private var classes: [String: Int] = [:]

    var metrics: [ScoreMetric] {
        let own: [ScoreMetric] =
            switch kind {
            case .text: [.wer, .cer]
            case .class: [.accuracy, .macroF1]
            case .rating: [.accuracy, .macroF1, .mae]
            case .labels, .spans, .tags, .relations: [.f1, .macroF1, .precision, .recall, .accuracy]
            case .ranking: [.tau, .topChoice, .accuracy]
            case .segments: question?.hasLabels == true ? [.f1, .precision, .recall] : [.der]
            }
        return own + (isLenient ? [.correct] : [])
    }

    /// The metric for conclusions and slices.
    var decisiveMetric: ScoreMetric { kind == .rating ? .mae : metrics[0] }

    /// Whether a row's answer is one label or one rating.
    var hasSingleAnswers: Bool { [.class, .rating].contains(kind) && question?.each == nil }

    /// Whether the project counts answers as correct that are not equal to the truth.
    private var isLenient: Bool {
        guard let question, kind == EvaluationOptions.Kind(question.kind) else { return false }
        return question.matching.tolerance > 0 || [.path, .frame].contains(question.matching.match)
    }

    /// - Parameter question: What the project asks, if the data is a project's.
    init(
        _ split: Dataset.Split, roles: ColumnRoles, options: EvaluationOptions, question: QuestionSettings?,
        of form: Form?
    ) throws {
        let (label, tags) = (roles.label?.column, roles.schema.part(.tags)?.source)
        let texts = [roles.answer?.column, roles.text?.column]
        let spans = split.table["spans"]?.name
        let names = [roles.target.first] + (options.kind == .text ? texts + [label] : [tags, label, spans] + texts)
        let column = names.compactMap { $0 }.first.flatMap(split.original)
        let rows = (0..<split.rowCount).filter { column?.isNull($0) == false }
        guard let column, !rows.isEmpty, column.name != label || !roles.unlabeledSplits.contains(split.name) else {
            throw DatasetError(
                "no_column", split.path ?? split.name,
                "'\(split.name)' has no true answers; name their column with \(option: .target), or another split "
                    + "with \(option: .on)"
            )
        }
        let lists = rows.lazy.compactMap { column.text($0).flatMap(Self.list) }
        let question = question?.name == column.name ? question : nil
        let detected: EvaluationOptions.Kind =
            if let question {
                .init(question.kind)
            } else if column.name == tags {
                .tags
            } else if lists.count * 2 > rows.count {
                .init(
                    TaskKind(ofParts: Array(lists.joined()))
                        ?? (lists.joined().contains { LabeledSpan(part: $0) != nil } ? .span : .multilabel))
            } else if column.name == label || !column.isUTF8 {
                // Numbers that are stored as text stay classes, unless their mean is wanted.
                (column.isNumeric || options.isRandomSample) && Self.holdsRatings(column) ? .rating : .class
            } else {
                .text
            }

        if options.kind == nil, column.asNumbers()?.contains(where: { $0.isFinite && $0 != $0.rounded() }) == true {
            throw DatasetError(
                "not_supported", split.path ?? split.name,
                "'\(column.name)' holds quantities, which have no accuracy; if they are classes, add "
                    + "\(option: .kind, "class")"
            )
        }
        kind = options.kind ?? detected
        self.rows = [.class, .rating, .ranking].contains(kind) ? rows.filter { column.text($0) != "" } : rows
        (self.column, self.split, self.options, self.form) = (column, split, options, form)
        let implied: [EvaluationOptions.Kind: TaskKind] = [
            .rating: .rating, .segments: .segments, .relations: .relations,
        ]
        self.question =
            question ?? implied[kind].map { QuestionSettings(kind: $0, seenIn: rows.lazy.compactMap(column.text)) }
        let file = split.files.first?.path ?? split.path ?? ""
        let mayHaveNames = (try? TableFormat(path: file))?.storesClassNames == true
        classNames = mayHaveNames ? try? TableBatches(file).next()?.classLabels : nil
    }

    /// - Parameter answers: The predictions in the file at `path`, one for each of `rows`.
    mutating func score(_ answers: [String], rows: [Int], path: String) throws -> ScoredAnswers {
        let byRow = try zip(answers, rows).map { try self.pairs(of: $0, row: $1, path: path) }
        let pairs = Array(byRow.joined())
        var scored = try score(pairs, path: path)
        if isLenient, let rule = question?.question {
            let key = { (answer: String) in rule.key(of: Self.list(answer).map { JSONTree.array($0).json } ?? answer) }
            scored.addShare(of: pairs.map { rule.isCorrect(key($0.predicted), truth: key($0.truth)) }, as: .correct)
        }
        guard question?.each != nil else { return scored }
        var start = 0
        return scored.merging(
            byRow.map { own in
                defer { start += own.count }
                return Array(start..<start + own.count)
            })
    }

    private mutating func score(_ pairs: [AnswerPair], path: String) throws -> ScoredAnswers {
        let own = split.path ?? split.name
        switch kind {
        case .text:
            return ScoredAnswers(
                texts: pairs.map(\.predicted), truth: pairs.map(\.truth), normalisation: options.normalisation)
        case .ranking:
            let both = try pairs.map { try rankings(of: $0, path: path) }
            return ScoredAnswers(rankings: both.map(\.predicted), truth: both.map(\.truth))
        case .segments:
            return try ScoredAnswers(
                segments: pairs.map { try segments($0.predicted, row: $0.row, path: path) },
                truth: pairs.map { try segments($0.truth, row: $0.row, path: own) },
                haveSpeakers: question?.hasLabels != true)
        case .rating:
            func sets(_ ratings: [Int?]) -> [Set<LabeledSpan>] {
                ratings.map { rating in Set(rating.map { [LabeledSpan(start: 0, end: 0, label: "\($0)")] } ?? []) }
            }
            let predicted = try pairs.map { try rating($0.predicted, row: $0.row, path: path) }
            let expected = try pairs.map { try rating($0.truth, row: $0.row, path: own) ?? 0 }
            var scored = ScoredAnswers(labels: sets(predicted), truth: sets(expected), classes: &classes)
            scored.addDistances(of: predicted, truth: expected, on: (question?.scale ?? .default).points)
            return scored
        case .class, .labels, .spans, .tags, .relations: break
        }
        let expected = try pairs.map { try labels($0.truth, row: $0.row, path: own) }
        let predicted = try pairs.map { try labels($0.predicted, row: $0.row, path: path).union($0.strayRelations) }

        let (known, used) = (Set(expected.joined().map(\.label)), Set(predicted.joined().map(\.label)))
        if known.count > 1, known.isDisjoint(with: used), let own = used.min(), let other = known.min() {
            throw DatasetError(
                "unmatched", path,
                "its labels, such as \"\(Excerpt.of(own))\", are none of those in '\(column.name)', such as "
                    + "\"\(Excerpt.of(other))\"; write them alike, or choose the column with \(option: .prediction)")
        }
        return ScoredAnswers(labels: predicted, truth: expected, classes: &classes)
    }

    static func holdsRatings(_ column: Column) -> Bool {
        QuestionAgreement.Metric(ofColumn: column.name, []) == .ordinal && column.asNumbers() != nil
    }

    /// Returns the label or rating in a cell, as it is compared and as it is shown, or nil if the cell has none.
    func singleAnswer(in cell: String) -> (key: String, name: String)? {
        let answer = value(in: cell)
        guard !answer.isEmpty else { return nil }
        guard kind != .rating else { return Self.rating(in: answer).map { ("\($0)", "\($0)") } }
        let name = name(of: .string(answer))
        let key = options.exactLabels ? name : LabelSpellings.key(name)
        return (key, Int(key) == nil ? name : key)
    }

    func invalid(_ cell: String, row: Int, path: String, give form: String) -> DatasetError {
        DatasetError("invalid", path, "the answer for \(split.place(of: row)) is \"\(Excerpt.of(cell))\"; give \(form)")
    }

    private func labels(_ cell: String, row: Int, path: String) throws -> Set<LabeledSpan> {
        func invalid(_ form: String) -> DatasetError { self.invalid(cell, row: row, path: path, give: form) }

        guard !cell.isEmpty else { return [] }
        let elements = (kind == .class ? nil : Self.list(cell)) ?? [.string(cell)]
        let spans: [LabeledSpan]
        switch kind {
        case .spans:
            spans = elements.compactMap(LabeledSpan.init(part:))
            guard spans.count == elements.count else { throw invalid("a list of spans with start, end and label") }
        case .relations:
            spans =
                (question?.question as? RelationQuestion)?.relatedPairs(in: JSONTree.array(elements).json)
                .map { LabeledSpan(start: $0.from, end: $0.to, label: $0.label) } ?? []
            guard elements.isEmpty || !spans.isEmpty else {
                throw invalid("a list of relations with from, to and label")
            }
        case .tags:
            let tags = tags(cell)
            guard tags.count == self.tags(column.text(row) ?? "").count, tags.allSatisfy({ Int($0) == nil }) else {
                throw invalid("one tag for each token, by a name such as B-PER")
            }
            spans = TagScheme.spans(tags, of: tags.indices.map { $0..<$0 + 1 }, joinsBareTags: false)
        case .labels
        where elements.count > 2 && question?.options.isEmpty != false
            && elements.allSatisfy({ $0.integer == 0 || $0.integer == 1 }):
            // A set repeats no label, so this has a 0 or 1 for each class.
            spans = elements.indices.filter { elements[$0].integer == 1 }.map {
                LabeledSpan(start: 0, end: 0, label: name(of: .number("\($0)")))
            }
        default: spans = elements.map { LabeledSpan(start: 0, end: 0, label: name(of: $0)) }
        }
        if options.exactLabels { return Set(spans) }
        return Set(spans.map { LabeledSpan(start: $0.start, end: $0.end, label: LabelSpellings.key($0.label)) })
    }

    private func tags(_ cell: String) -> [String] {
        Self.list(cell)?.map(name) ?? cell.split(separator: " ").map(String.init)
    }

    private func name(of label: JSONTree) -> String {
        let text = label.text ?? label.json
        return Int(text).flatMap { classNames?.name(of: $0, in: column.name) } ?? text
    }

    static func list(_ cell: String) -> [JSONTree]? {
        Array(cell.utf8).withUnsafeBytes { NestedCell($0) }
            .flatMap { JSONTree(String(decoding: $0.json, as: UTF8.self))?.elements }
    }

}

extension EvaluationOptions.Kind {
    fileprivate init(_ kind: TaskKind) {
        self =
            switch kind.answerShape {
            case .text: .text
            case .label, .form: .class
            case .labels: .labels
            case .number: .rating
            case .spans: .spans
            case .segments: .segments
            case .ranking: .ranking
            case .relations: .relations
            }
    }
}
