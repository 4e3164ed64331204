internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO

/// `integrity.texts`: finds texts that were cut off at one length, and one answer that is given to many unrelated
/// inputs, as an error message is.
struct DamagedTexts: Check {
    let id = "integrity.texts"
    let title = "Cut-off and repeated texts"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = []
    let advice = "Get the whole texts or the real answers, or remove these examples."

    static let warnCutShare = Threshold(
        "integrity.texts.cut_warn", 0.01,
        "share of a column's distinct texts that must end at one length for the check to warn", within: 0...1)
    static let warnRepeatShare = Threshold(
        "integrity.texts.repeated_warn", 0.005,
        "share of the rows that must have one answer to unrelated inputs for the check to warn", within: 0...1)
    var thresholds: [Threshold] { [Self.warnCutShare, Self.warnRepeatShare] }

    /// Shorter answers, such as "I don't know", recur by nature.
    private static let minAnswerBytes = 20
    private static let minAnswerRows = 5
    private static let maxComparedInputs = 100
    /// The number of characters at the end of a cut text by which a quote finds that end.
    private static let quotedEndLength = 40

    /// A fault in some of a column's texts.
    private struct Damage {
        let kind: String
        let isFaulty: (ArraySlice<UInt8>) -> Bool
        let statement: (_ share: Double) -> Message
        let advice: Message
        let values: [ReportValue.Member]
        var quote: (String) -> String = Excerpt.of
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard !columns(data).isEmpty else { return data.outcomeWithoutTexts }
        return try data.modelSample().result(id, measure).get()
    }

    /// The columns with texts that people or models wrote, and what reports call them.
    private func columns(_ data: some MeasurementContext) -> [(column: String, name: String, isAnswer: Bool)] {
        guard data.schema.hasParts else { return data.textColumns.map { ($0, $0, false) } }
        return data.schema.parts.filter { ![.picture, .tokens, .tags, .choices, .opening].contains($0.role) }
            .map {
                ($0.column, $0.source, data.schema.target.contains($0) && ![.positive, .negative].contains($0.role))
            }
    }

    private func measure(_ sample: ModelSample) -> CheckOutcome {
        var findings: [Finding] = []
        var rowLists: [() -> [FlaggedRow]] = []
        for (column, name, isAnswer) in columns(sample.data) {
            let texts = sample.texts(column)
            for case let damage? in [cut(texts, name, sample), isAnswer ? repeated(texts, name, sample) : nil] {
                let finding = makeFinding(damage, texts, name, sample)
                // Several parts of one column, such as a chat, can have the same fault.
                if !findings.contains(where: { $0.statement == finding.statement }) { findings.append(finding) }
                // On one machine, the sample's data has all rows.
                rowLists.append { [splits = sample.data.splits] in Self.flaggedRows(damage, column, name, in: splits) }
            }
        }
        var measurement = Measurement(
            listing: findings, overview: "no length and no answer is suspiciously common",
            exampleLimit: sample.data.settings.exampleLimit, addsUp: true,
            rows: findings.isEmpty ? nil : { rowLists.flatMap { $0() } })
        measurement.caveats = ModelSample.caveats(
            rows: sample.ranges.last!.upperBound, of: sample.available.reduce(0, +))
        return .measured(measurement)
    }

    private func cut(_ texts: [[UInt8]], _ name: String, _ sample: ModelSample) -> Damage? {
        guard let cut = CutLength(Set(texts.map(ByteKey.init)).map(\.bytes), minShare: sample.data[Self.warnCutShare])
        else { return nil }
        return Damage(
            kind: "cut", isFaulty: { cut.unit.length(of: $0) == cut.length },
            statement: { share in
                cut.unit == .bytes
                    ? Message(
                        "\(percent: share) of the texts in '\(name)' end after exactly \(count: cut.length) bytes")
                    : Message(
                        "\(percent: share) of the texts in '\(name)' end after exactly \(count: cut.length) characters")
            },
            advice: "Look for a limit on length in the export, the database or the model that wrote '\(name)', and get "
                + "the whole texts.",
            values: .init(["length": .integer(cut.length), "unit": .text(cut.unit.rawValue)]),
            quote: { Excerpt.of($0, around: String($0.suffix(Self.quotedEndLength))) })
    }

    private func repeated(_ texts: [[UInt8]], _ name: String, _ sample: ModelSample) -> Damage? {
        let rowsByAnswer = Dictionary(grouping: texts.indices.filter { !texts[$0].isEmpty }) { ByteKey(texts[$0]) }
        let minRows = max(Self.minAnswerRows, Int(sample.data[Self.warnRepeatShare] * Double(texts.count)))
        let common = rowsByAnswer.filter { $0.key.bytes.count >= Self.minAnswerBytes && $0.value.count >= minRows }
            .sorted { ($1.value.count, $0.value[0]) < ($0.value.count, $1.value[0]) }
        // Where most answers recur, they are classes.
        let others = texts.count { !$0.isEmpty } - (common.first?.value.count ?? 0)
        guard !common.isEmpty, 2 * rowsByAnswer.count > others, let words = sample.words else { return nil }
        let inputs = sample.texts(sample.data.roles.text!.column)
        let usual = words.cohesion(of: Array(sample.training.prefix(Self.maxComparedInputs)))
        let found = common.prefix(3).first { _, rows in
            var seen: Set<[UInt8]> = []
            let distinct = rows.filter { seen.insert(inputs[$0]).inserted }
            return distinct.count >= Self.minAnswerRows
                && words.cohesion(of: Array(distinct.prefix(Self.maxComparedInputs))) < 2 * usual
        }
        guard let answer = found?.key.bytes else { return nil }
        return Damage(
            kind: "repeated", isFaulty: { $0.elementsEqual(answer) },
            statement: {
                Message("\(percent: $0) of the rows have the same '\(name)' for unrelated inputs: \(quoting: answer)")
            },
            advice: "If it is an error message or a placeholder, generate these answers again or drop the rows.",
            values: .init(["text": .text(Excerpt.of(String(decoding: answer, as: UTF8.self)))]))
    }

    private func makeFinding(_ damage: Damage, _ texts: [[UInt8]], _ name: String, _ sample: ModelSample) -> Finding {
        let found = texts.indices.filter { damage.isFaulty(texts[$0][...]) }
        var finding = sample.data.finding(
            .warn, .init(rows: found.count, of: texts.count), column: name, kind: damage.kind,
            statement: damage.statement(Double(found.count) / Double(texts.count)), advice: damage.advice)
        finding.values = damage.values + .init(["rows": .integer(found.count), "of_rows": .integer(texts.count)])
        finding.examples = found.prefix(sample.data.settings.exampleLimit).map {
            let quote = damage.quote(String(decoding: texts[$0], as: UTF8.self))
            return ReportValue(sample.example($0), adding: ["column": .text(name), "value": .text(quote)])
        }
        return finding
    }

    private static func flaggedRows(_ damage: Damage, _ column: String, _ name: String, in splits: [Dataset.Split])
        -> [FlaggedRow]
    {
        let reason = FlaggedRow.Reason(damage.kind, column: name)
        return splits.indices.flatMap { split -> [FlaggedRow] in
            guard let cells = splits[split].table[column]?.asText() else { return [] }
            return (0..<cells.count).filter { damage.isFaulty(cells.cell($0)) }
                .map { FlaggedRow(split: split, row: $0, reason: reason) }
        }
    }
}
