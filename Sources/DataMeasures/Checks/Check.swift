internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// A measurement of a dataset that ends in a verdict.
///
/// To add a check, conform a type to this protocol or to `InMemoryCheck`, and list it in `Measures.checks`. A check
/// returns a `Finding` for each fault, and describes tabular results with a `FindingTable`.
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
    case skipped(String, SkipCause? = nil)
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

    var skipReason: String? { if case .skipped(let reason, _) = self { reason } else { nil } }

    /// Returns the outcome with one more gap. A search that was omitted keeps its own.
    func adding(_ gap: SearchGap?) -> CheckOutcome {
        guard let gap else { return self }
        switch self {
        case .skipped(let reason, _): return .omitted(reason, gap)
        case .measured(var measurement):
            measurement.gaps.append(gap)
            return .measured(measurement)
        case .omitted, .aborted: return self
        }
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
        case .texts where !needs.contains(.recordings): data.outcomeWithoutTexts
        case let input?: .missingInput(input)
        }
    }

    func result(of outcome: CheckOutcome) -> CheckResult {
        var result = plainResult(of: outcome)
        if result.verdict > .pass, result.advice == nil { result.advice = advice }
        result.problemTitle = problemTitle
        result.generalAdvice = advice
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
        case .skipped(let reason, let cause):
            return CheckResult(
                id: id, title: title, verdict: .skipped, summary: reason, advice: nil, values: .object([]),
                examples: [], figures: [], skipCause: cause)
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
        case .measured(let measurement):
            let findings = measurement.findings.merged
            return CheckResult(
                id: id, title: title, verdict: measurement.verdict, summary: measurement.summary,
                advice: findings.filter(\.isOpen).advice?.text, values: measurement.values,
                examples: measurement.examples, figures: measurement.figures, previews: measurement.previews,
                repair: measurement.isRepairable && measurement.verdict > .pass ? .solves : .leaves,
                findings: findings, caveats: measurement.caveats, notes: measurement.notes, gaps: measurement.gaps)
        }
    }
}
