internal import Consensus
internal import LabelStore
internal import QuorumCore

/// The columns with an example's full vote distribution.
///
/// Labels and ratings have one entry per class. Transcripts and spans have one entry per candidate: a distinct
/// transcript or span among the example's label and answers.
struct SoftLabels: Sendable {
    private struct Entry {
        var candidate = ColumnValue.null
        var votes = 0
        var isInLabel = false
    }

    private let type: ValueType
    private let question: QuestionSettings
    private let hasSpans: Bool
    private let classes: [String]
    private let classIndices: [String: Int]

    init(_ question: QuestionSettings) {
        type = question.question.valueType
        self.question = question
        hasSpans = question.kind == .span
        classes = question.classes
        classIndices = Dictionary(zip(classes, 0...), uniquingKeysWith: { first, _ in first })
    }

    var columns: [ExportColumn] {
        let order =
            question.choosesOptions
            ? "the task's options" : candidates.isEmpty ? Markdown.codeList(classes) : "`candidates`"
        return candidates + [
            ExportColumn("vote_counts", .list(of: .int64), "the number of votes for each of \(order)") { record in
                .list(entries(of: record).map { ColumnValue($0.votes) })
            },
            ExportColumn("soft_label", .list(of: .float64), "`vote_counts` divided by the number of answers") {
                record in
                .list(shares(of: record).map(ColumnValue.float64))
            },
        ]
    }

    private var candidates: [ExportColumn] {
        switch type {
        case .choice, .integer, .list(.choice), .list(.integer): return []
        default: break
        }
        let noun = hasSpans ? "spans" : question.kind.answerShape == .text ? "transcripts" : "JSON values"
        let meaning = "the distinct \(noun) in the label and the answers"
        return [
            ExportColumn("candidates", .list(of: hasSpans ? .span : .string), meaning) { record in
                .list(entries(of: record).map(\.candidate))
            }
        ]
    }

    /// An example that nobody answered gets its hard label, so that every row is a valid training target.
    private func shares(of record: ExportRecord) -> [Double] {
        guard !record.votes.isEmpty else { return entries(of: record).map { $0.isInLabel ? 1 : 0 } }
        return entries(of: record).map { Double($0.votes) / Double(record.votes.count) }
    }

    private func entries(of record: ExportRecord) -> [Entry] {
        switch type {
        case _ where question.choosesOptions:
            entries(
                of: record, count: record.example.task.fields.options(of: question).count,
                indices: QuestionSettings.positions)
        case .choice, .integer: classEntries(of: record) { [$0] }
        case .list(.choice): classEntries(of: record) { CanonicalAnswer.labels($0) ?? [] }
        default: hasSpans ? spanEntries(of: record) : transcriptEntries(of: record)
        }
    }

    private func classEntries(of record: ExportRecord, chosen: (String) -> [String]) -> [Entry] {
        entries(of: record, count: classes.count) { chosen($0).compactMap { classIndices[$0] } }
    }

    private func entries(of record: ExportRecord, count: Int, indices: (String) -> [Int]) -> [Entry] {
        var entries = [Entry](repeating: Entry(), count: count)
        for index in indices(record.example.label.label) { entries[index].isInLabel = true }
        for vote in record.votes {
            for index in indices(vote.key) { entries[index].votes += 1 }
        }
        return entries
    }

    /// The label comes first. Transcripts that are equal after normalisation share an entry.
    private func transcriptEntries(of record: ExportRecord) -> [Entry] {
        let label = record.example.label
        var entries = [Entry(candidate: .string(label.label), isInLabel: true)]
        var indices = [label.key: 0]
        for vote in record.votes {
            if let index = indices[vote.key] {
                entries[index].votes += 1
            } else {
                indices[vote.key] = entries.count
                entries.append(Entry(candidate: .string(vote.answer), votes: 1))
            }
        }
        return entries
    }

    private func spanEntries(of record: ExportRecord) -> [Entry] {
        let decided = Set(CanonicalAnswer.spans(record.example.label.label) ?? [])
        var votes: [LabeledSpan: Int] = [:]
        for vote in record.votes {
            for span in CanonicalAnswer.spans(vote.key) ?? [] { votes[span, default: 0] += 1 }
        }
        return decided.union(votes.keys).sorted().map {
            Entry(candidate: ColumnValue($0), votes: votes[$0] ?? 0, isInLabel: decided.contains($0))
        }
    }
}
