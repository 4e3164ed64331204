internal import QuorumCore
internal import ServiceRecords

/// A form's span question as extractive question answering, with the columns of `squad_v2` on the Hugging Face Hub.
struct SQuADFormat: FineTuningFormat {
    static let info = FormatInfo(
        name: "squad", title: "SQuAD",
        summary: "data/train.jsonl with question, context and answers, for extractive question answering.",
        kinds: [.span], media: [.text], sharding: .perSplit, forms: .texts, needsForm: true)

    private static let answersType = ColumnType.structure([
        ColumnField("text", .list(of: .string)), ColumnField("answer_start", .list(of: .int64)),
    ])

    let columns: [ExportColumn]

    init(_ context: ExportContext) {
        let own = [
            ExportColumn("title", .string, "the field `title`, or else the group") {
                .string($0.example.task.fields.values["title"]?.text ?? $0.example.group)
            },
            ExportColumn("context", .string, "the text that was marked") { ColumnValue($0.example.passage?.text) },
            ExportColumn("question", .string, "what was asked about it") {
                .string(Self.question(of: $0.example.task))
            },
            ExportColumn("answers", Self.answersType, "the marked passages; none if the question is unanswerable") {
                Self.answers(of: $0.example)
            },
        ]
        columns = own.appending(Self.details(context))
    }

    static func skipReason(for example: Example, styles: [ExportStyle]) -> Message? {
        let hasSeveral = CanonicalAnswer.spans(example.answer)?.count ?? 0 > 1
        return hasSeveral && !styles.contains(.alternativeAnswers) ? "several spans" : nil
    }

    /// A task without a span stays, as an unanswerable question.
    static func skipReason(in task: FormTask) -> Message? { question(of: task).isEmpty ? "no prompt" : nil }

    /// The field `question`, or else the other texts, or else the title of the span question.
    private static func question(of task: FormTask) -> String {
        let others = task.view.context.filter { $0.name != task.view.question?.on && $0.name != "title" }
        guard !others.isEmpty else { return task.view.question?.wording.question ?? "" }
        return task.fields.plainText(of: others.first { $0.name == "question" }.map { [$0] } ?? others)
    }

    private static func answers(of example: Example) -> ColumnValue {
        let scalars = Array((example.passage?.text ?? "").unicodeScalars)
        let spans = CanonicalAnswer.spans(example.answer) ?? []
        let ranges = spans.map { ($0.start..<$0.end).clamped(to: scalars.indices) }
        let texts = ranges.map { ColumnValue.string(String(String.UnicodeScalarView(scalars[$0]))) }
        return .structure([("text", .list(texts)), ("answer_start", .list(ranges.map { ColumnValue($0.lowerBound) }))])
    }
}
