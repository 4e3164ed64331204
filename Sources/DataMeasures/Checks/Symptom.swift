/// One of several different faults that a check looks for, with its own advice.
struct Symptom: Codable {
    /// Names the fault in the JSON report and in lists of rows.
    let kind: String
    var verdict = Verdict.warn
    let summary: String
    let advice: String
    var columns: [String] = []
    var values: [ReportValue.Member] = []
    var examples: [ReportValue] = []
    /// Lists the rows, on one machine.
    var rows: (() -> [FlaggedRow])? = nil
    /// If nil, there is one finding, which the `split`, `rows` and `of_rows` of `values` describe.
    var findings: [Finding]? = nil

    fileprivate var finding: Finding {
        let values = ReportValue.object(values)
        let size = values["rows"]?.intValue.map {
            Finding.Size(Double($0), unit: Finding.Size.rowsUnit, total: values["of_rows"]?.intValue)
        }
        return Finding(
            verdict: verdict, column: columns.isEmpty ? nil : columns.joined(separator: ", "),
            splits: values["split"]?.stringValue.map { [$0] } ?? [], kind: kind, size: size ?? .whole)
    }

    private enum CodingKeys: CodingKey {
        case kind, verdict, summary, advice, columns, values, examples, findings
    }
}

/// What a summary says about one symptom, so that it can be said without the symptoms that are accepted.
struct Clause: Codable, Equatable, Sendable {
    let text: String
    let findings: [Finding]

    func describes(_ finding: Finding) -> Bool { findings.contains(where: finding.isSame) }
}

extension Measurement {
    static let maxNamedSymptoms = 3

    /// - Parameter sound: The summary if nothing was found.
    init(_ symptoms: [Symptom], otherwise sound: String, exampleLimit: Int) {
        let ordered = symptoms.filter { $0.verdict == .fail } + symptoms.filter { $0.verdict != .fail }
        let named = ordered.prefix(Self.maxNamedSymptoms)
        let more = ordered.count > named.count ? [Wording.count(ordered.count - named.count, "more finding")] : []
        var advice: [String] = []
        for symptom in named where !advice.contains(symptom.advice) { advice.append(symptom.advice) }
        let entries = ordered.map { symptom in
            ReportValue(
                [.init(name: "kind", value: .text(symptom.kind))] + symptom.values,
                adding: [
                    "columns": .list(symptom.columns.map { .text($0) }), "verdict": .text(symptom.verdict.rawValue),
                ])
        }
        let examples = ordered.flatMap { $0.examples.prefix(max(1, exampleLimit / ordered.count)) }
        // Several stretches of one split add up.
        var findings = ordered.flatMap { $0.findings ?? [] }
        for finding in ordered.filter({ $0.findings == nil }).map(\.finding) {
            if let index = findings.firstIndex(where: finding.isSame) {
                findings[index].size.value += finding.size.value
            } else {
                findings.append(finding)
            }
        }
        let lists = ordered.compactMap(\.rows)
        self.init(
            verdict: ordered.first?.verdict ?? .pass,
            summary: ordered.isEmpty ? sound : (named.map(\.summary) + more).joined(separator: "; "),
            advice: advice.joined(separator: " "), values: ["findings": .list(entries)],
            examples: Array(examples.prefix(exampleLimit)),
            figures: more.isEmpty
                ? [] : [.table(title: "All findings", columns: ["Finding"], rows: ordered.map { [$0.summary] })],
            rows: lists.isEmpty ? nil : { lists.flatMap { $0() } }, findings: findings,
            clauses: ordered.map { Clause(text: $0.summary, findings: $0.findings ?? [$0.finding]) })
    }
}

extension [ReportValue.Member] {
    init(_ pairs: KeyValuePairs<String, ReportValue>) { self = pairs.map { .init(name: $0.key, value: $0.value) } }
}
