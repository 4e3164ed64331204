internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// A measurement of a dataset that ends in a verdict.
///
/// To add a check, conform a type to this protocol and list it in `Measures.checks`. Describe tabular results with a
/// `FindingTable`.
///
/// A check runs unchanged on one machine and on a cluster. It summarises the parts of the data, and judges the merged
/// summaries; `Job` states the rules for such code.
protocol Check: NamedCheck {
    /// What to do about a finding. `make generate` copies it, with the title, to the pages and the manual.
    var advice: String { get }
    /// What is wrong if it finds something. Most titles say that already.
    var problemTitle: String { get }
    var approach: CheckApproach { get }
    /// Without these the check is skipped, so `measure` can rely on them.
    var needs: [MissingInput] { get }
    var traits: Set<CheckTrait> { get }
    /// The tier of the findings that state none.
    var tier: Tier { get }
    /// How the rows that it finds resemble others, if they are copies or duplicates as a whole.
    var likeness: Likeness? { get }

    /// - Throws: `Pending`, until a distributed job has computed every summary that the check needs.
    func measure(_ data: PartitionedData) throws -> CheckOutcome
}

/// Whatever has a result in a report.
protocol NamedCheck: Sendable {
    /// The name used in reports and on the command line, for example `leakage.group`.
    var id: String { get }
    var title: String { get }
    /// The configurable limits that the verdict depends on.
    var thresholds: [Threshold] { get }
}

/// The outcome of running a check.
enum CheckOutcome: Codable {
    /// The check does not apply to the dataset, for the stated reason.
    case skipped(String)
    /// The search applies to the dataset, but did not run, for the stated reason.
    case omitted(String, SearchGap)
    case measured(Measurement)
    /// The check threw this error, so nothing is known about the data.
    case aborted(String)

    var gaps: [SearchGap] {
        switch self {
        case .omitted(_, let gap): [gap]
        case .measured(let measurement): measurement.gaps
        case .skipped, .aborted: []
        }
    }

    /// Returns the outcome with one more gap. A search that was omitted keeps its own.
    func adding(_ gap: SearchGap?) -> CheckOutcome {
        guard let gap else { return self }
        switch self {
        case .skipped(let reason): return .omitted(reason, gap)
        case .measured(var measurement):
            measurement.gaps.append(gap)
            return .measured(measurement)
        case .omitted, .aborted: return self
        }
    }
}

/// What a check found. `values` goes into the JSON report, and `advice` is shown only for a warning or failure.
struct Measurement: Codable {
    var verdict: Verdict
    /// Whether a warning is seldom worth acting on. Reports then give it one line, but gates still count it.
    var isMinor = false
    var summary: String
    /// What is wrong, if the summary says more than that.
    var statement: String?
    /// By the first split of a finding, a sentence that a problem keeps when it joins the findings of several checks.
    var details: [String: String] = [:]
    /// Sentences for the report's notes, which readers see even if the check passes.
    var notes: [String] = []
    /// Replaces the check's advice, where the finding allows a more specific one.
    var advice: String?
    /// Likewise replaces its `problemTitle`.
    var problemTitle: String?
    var values: ReportValue
    var examples: [ReportValue] = []
    /// The pictures of the first examples.
    var previews: [PairPreview] = []
    var figures: [Figure] = []
    /// The number of rows that the finding is about, for each split or each of `splitPairs`.
    var extent: [Int] = []
    /// The checks whose alarm this one only repeats, if theirs is as severe and explains most of this `extent`.
    var possibleCauses: [String] = []
    /// The columns that the finding is about. A cause that lists its own must have all of them.
    var columns: [String] = []
    /// Whether the cleaned dataset would pass the check, provided that cleaning succeeds.
    var isRepairable = false
    /// Lists all rows that the finding is about, on request. Nil if it is not about rows, or in a distributed job.
    var rows: (() -> [FlaggedRow])? = nil
    /// The rows that would have to share a split, if `TiedRows` cannot know them before the dataset is divided.
    var ties: [[RowAddress]] = []
    /// The faults that can be accepted, and compared with an earlier report, one by one. They must cover every cause
    /// of the verdict.
    var findings: [Finding] = []
    /// Empty unless the summary is made of symptoms.
    var clauses: [Clause] = []
    /// What a search has left out.
    var gaps: [SearchGap] = []
    /// Clauses that qualify all findings and the overview, such as that only a sample was measured.
    @Stored var caveats: [Message] = []

    private enum CodingKeys: CodingKey {
        case verdict, isMinor, summary, statement, details, notes, advice, problemTitle, values, examples, figures,
            extent,
            possibleCauses, columns, isRepairable, findings, clauses, gaps, caveats
    }
}

extension Measurement {
    /// - Parameters:
    ///   - findings: Among those of one verdict, the most telling comes first.
    ///   - overview: The summary if no finding is an alarm.
    init(
        findings: [Finding], overview: String, caveats: [Message] = [], notes: [String] = [],
        problemTitle: String? = nil, values: ReportValue, examples: [ReportValue] = [], previews: [PairPreview] = [],
        figures: [Figure] = [], extent: [Int] = [], possibleCauses: [String] = [], columns: [String] = [],
        isRepairable: Bool = false, rows: (() -> [FlaggedRow])? = nil, ties: [[RowAddress]] = [], gaps: [SearchGap] = []
    ) {
        let verdict = findings.map(\.verdict).max() ?? .pass
        self.init(
            verdict: verdict, summary: overview, notes: notes, problemTitle: problemTitle, values: values,
            examples: examples, previews: previews, figures: figures, extent: extent, possibleCauses: possibleCauses,
            columns: columns, isRepairable: isRepairable, rows: rows, ties: ties, findings: findings, gaps: gaps,
            caveats: caveats)
    }

    /// The measurement of a check that looks for several different faults, and lists them in its values.
    ///
    /// Each alarm becomes an entry of `values.findings`, with its `kind`, `columns`, `verdict` and own values. An own
    /// value replaces the member of the same name.
    ///
    /// - Parameter addsUp: Whether findings with one identity are parts of one fault, such as stretches of a split.
    init(
        listing findings: [Finding], overview: String, exampleLimit: Int, addsUp: Bool = false,
        rows: (() -> [FlaggedRow])? = nil
    ) {
        let alarms = findings.filter { $0.verdict == .fail } + findings.filter { $0.verdict == .warn }
        let examples = alarms.flatMap { $0.examples.prefix(max(1, exampleLimit / alarms.count)) }
        let all = Figure.table(title: "All findings", columns: ["Finding"], rows: alarms.map { [[$0].summary] })
        self.init(
            findings: addsUp ? Self.addingUp(findings) : findings, overview: overview,
            values: ["findings": .list(alarms.map(\.entry))], examples: Array(examples.prefix(exampleLimit)),
            figures: alarms.count > [Finding].maxNamed ? [all] : [], rows: rows)
    }

    private static func addingUp(_ parts: [Finding]) -> [Finding] {
        var findings: [Finding] = []
        for (position, part) in parts.enumerated() where !findings.contains(where: part.isSame) {
            let same = parts[position...].filter(part.isSame)
            var finding = part
            finding.verdict = same.map(\.verdict).max()!
            finding.size.value = same.reduce(0) { $0 + $1.size.value }
            let omitted = same.count - [Finding].maxNamed
            let more: [Message] = omitted > 0 ? [Message("\(count: omitted) more finding\(plural: omitted)")] : []
            finding.statement = (same.prefix([Finding].maxNamed).map(\.statement) + more).joined(by: "; ")
            findings.append(finding)
        }
        return findings
    }
}

extension Finding {
    fileprivate var entry: ReportValue {
        let own = ReportValue.object(values)
        let columns = ReportValue.list(column.map { [.text($0)] } ?? [])
        return ReportValue(
            [.init(name: "kind", value: own["kind"] ?? ReportValue(kind))]
                + values.filter { $0.name != "kind" && $0.name != "columns" },
            adding: ["columns": own["columns"] ?? columns, "verdict": .text(verdict.rawValue)])
    }
}

extension Check {
    var problemTitle: String { title }
    var needs: [MissingInput] { [] }
    var tier: Tier { .defect }
    var likeness: Likeness? { nil }

    func outcome(on data: PartitionedData) throws -> CheckOutcome {
        switch needs.first(where: data.lacks) {
        case nil: try measure(data)
        case .recordings: try data.parts.whole?.outcomeWithoutRecordings(of: self) ?? .missingInput(.recordings)
        case .texts where !needs.contains(.recordings): .skipped(data.reasonForNoTexts)
        case let input?: .missingInput(input)
        }
    }

    func result(of outcome: CheckOutcome) -> CheckResult {
        var result = plainResult(of: outcome)
        if result.verdict > .pass, result.advice == nil { result.advice = advice }
        result.problemTitle = problemTitle
        if case .measured(let measurement) = outcome, let own = measurement.problemTitle { result.problemTitle = own }
        result.traits = traits
        for index in result.findings.indices where result.findings[index].tier == nil {
            result.findings[index].tier = tier
        }
        result.likeness = likeness
        return result
    }
}

extension NamedCheck {
    var thresholds: [Threshold] { [] }

    /// The result, which names no cause yet; see `Measures.results(of:)`.
    func plainResult(of outcome: CheckOutcome) -> CheckResult {
        switch outcome {
        case .skipped(let reason):
            return CheckResult(
                id: id, title: title, verdict: .skipped, summary: reason, advice: nil, values: .object([]),
                examples: [], figures: [])
        case .omitted(let reason, let gap):
            return CheckResult(
                id: id, title: title, verdict: .skipped, summary: reason, advice: nil, values: .object([]),
                examples: [], figures: [], gaps: [gap])
        case .aborted(let error):
            // It has no findings, so nothing can accept it.
            return CheckResult(
                id: id, title: title, verdict: .fail, summary: "\(id) stopped with an error: \(error)",
                advice: "Run the check again. If the error recurs, report it.", values: .object([]), examples: [],
                figures: [], error: error)
        case .measured(let original):
            let measurement = original.derived
            return CheckResult(
                id: id, title: title, verdict: measurement.verdict, summary: measurement.summary,
                advice: measurement.verdict > .pass ? measurement.advice : nil,
                values: measurement.values,
                examples: measurement.examples,
                figures: measurement.figures, previews: measurement.previews,
                repair: measurement.isRepairable && measurement.verdict > .pass ? .solves : .leaves,
                findings: measurement.findings.completed(for: measurement.verdict), clauses: measurement.clauses,
                isMinor: measurement.isMinor,
                statement: measurement.statement, details: measurement.details, notes: measurement.notes,
                gaps: measurement.gaps)
        }
    }
}

extension Measurement {
    /// The measurement with the verdict, summary and advice of its findings, if those have statements.
    var derived: Measurement {
        var result = self
        if !findings.isEmpty, findings.allSatisfy({ !$0.statement.text.isEmpty }) {
            result.verdict = findings.map(\.verdict).max()!
            let alarms = findings.completed(for: result.verdict).filter { $0.verdict > .pass }
            if !alarms.isEmpty { (result.summary, result.advice) = (alarms.summary, alarms.advice?.text ?? advice) }
        }
        result.summary = ([result.summary] + caveats.map(\.text)).joined(separator: "; ")
        result.caveats = []
        return result
    }
}
