public import DatasetReader

/// The differences between a report and an earlier report on the same dataset or another version of it.
public struct ReportComparison: Equatable, Sendable {
    public struct Check: Equatable, Sendable {
        public let id: String
        /// The earlier verdict, or `nil` if the check was not run.
        public let before: Verdict?
        public let after: Verdict?
        public let summaryBefore: String
        public let summaryAfter: String

        var isWorse: Bool { (after ?? .skipped) > max(.pass, before ?? .skipped) }
    }

    /// A number in a check's values, identified by its key path.
    public struct Figure: Equatable, Sendable {
        public let check: String
        public let path: String
        public let before: Double
        public let after: Double
    }

    /// The path of the earlier report.
    public let path: String
    /// Checks whose verdict changed.
    public let checks: [Check]
    /// Numbers that changed, the largest relative changes first.
    public let figures: [Figure]
    /// How the data differs: the results of the family `changes`.
    public let changes: [CheckResult]
    private let regressions: [Regression]
    /// The checks that ran for the earlier report.
    private let earlierChecks: Set<String>
    /// Which rows were taken to be new, and what they were judged by.
    let assumptions: [String]
    private let splits: ReportValue
    /// The new findings that the reason of an update has accepted.
    private let acceptedRegressions: [Regression]
    /// What the baseline keeps after an update. Nil if none was requested, or if the baseline has this version already.
    let successor: [ReportValue.Member]?

    private static let maxFigures = 200
    /// The relative difference up to which two numbers count as equal.
    private static let relativeTolerance = 1e-9

    /// - Parameter path: The path of an earlier JSON report, or of a compact baseline.
    public init(_ report: Report, with path: String) throws(DatasetError) {
        self.init(report, since: try EarlierFile(contentsOf: path).report(ofSubset: report.subset), path: path)
    }

    /// The comparison of a whole collection, which can only gain or lose subsets.
    init(path: String, changes: [CheckResult]) {
        self.path = path
        self.changes = changes
        (checks, figures, regressions, acceptedRegressions, earlierChecks) = ([], [], [], [], [])
        (assumptions, splits, successor) = ([], [], nil)
    }

    init(_ report: Report, since earlier: EarlierReport, path: String, update: BaselineUpdate? = nil) {
        self.path = path
        let ids = report.checks.map(\.id) + earlier.checks.map(\.id).filter { report[check: $0] == nil }
        checks = ids.map { id in
            Check(
                id: id, before: earlier[check: id]?.verdict, after: report[check: id]?.verdict,
                summaryBefore: earlier[check: id]?.summary ?? "", summaryAfter: report[check: id]?.summary ?? "")
        }.filter { $0.before != $0.after }
        earlierChecks = Set(earlier.checks.filter { $0.verdict > .skipped }.map(\.id))
        let data = DataComparison(report, since: earlier, expectsNewRows: update != nil)
        (assumptions, splits) = (data.assumptions, data.reportedSplits)
        let found = data.results.accepting(report.acceptances)
        let new = report.checks.compactMap { Regression($0, since: earlier[check: $0.id], data) }
        changes = found.acceptingAll(for: update?.reason)
        (regressions, acceptedRegressions) = update?.reason == nil ? (new, []) : ([], new)
        let changed = found.flatMap { change in change.findings.filter(\.isOpen).map { $0.column ?? change.id } }
        let accepted = update?.reason == nil ? [] : changed + new.flatMap(\.entries).filter { !$0.isMinor }.map(\.key)
        successor =
            update == nil || data.isUnchanged && accepted.isEmpty
            ? nil : data.successor(changes: changes, accepted: accepted.distinct, reason: update?.reason).recorded

        var figures: [Figure] = []
        for check in report.checks {
            var before: [String: Double] = [:]
            if let known = earlier[check: check.id] {
                Self.flatten(known.values, findings: known.findings?.map(\.finding) ?? []) { before[$0] = $1 }
            }
            Self.flatten(check.values, findings: check.findings) { path, after in
                guard let old = before[path], !Self.areEqual(old, after) else { return }
                figures.append(Figure(check: check.id, path: path, before: old, after: after))
            }
        }
        func change(_ figure: Figure) -> Double {
            abs(figure.after - figure.before) / max(abs(figure.before), abs(figure.after))
        }
        self.figures = Array(
            figures.sorted { (change($1), $0.check, $0.path) < (change($0), $1.check, $1.path) }
                .prefix(Self.maxFigures))
    }

    /// Whether the check ran for the earlier report.
    func ranBefore(_ check: String) -> Bool { earlierChecks.contains(check) }

    /// Describes a check's findings of at least this verdict that are new or have grown, or returns `nil` without any.
    ///
    /// - Parameter includingMinor: Whether single outliers and observations about a distribution count.
    func regression(of check: CheckResult, from verdict: Verdict, includingMinor: Bool) -> String? {
        regressions.first { $0.check == check.id }?.detail(from: verdict, includingMinor: includingMinor)
            .map { "\(check.summary) (\($0))" }
    }

    /// What `new` counts, by check.
    private var newFindings: [(check: String, detail: String)] {
        regressions.compactMap { regression in regression.detail(from: .warn).map { (regression.check, $0) } }
    }

    private static func areEqual(_ a: Double, _ b: Double) -> Bool {
        abs(a - b) <= relativeTolerance * max(abs(a), abs(b))
    }

    /// Calls `body` with the key path and value of every number in the values of a check and of its findings.
    private static func flatten(_ values: ReportValue, findings: [Finding], _ body: (String, Double) -> Void) {
        flatten(values, "", body)
        for finding in findings { flatten(.object(finding.values), finding.key(in: "findings"), body) }
    }

    /// Calls `body` with the key path and value of every number. A list element is named by its strings, sorted by key
    /// because JSON parsing does not preserve member order.
    private static func flatten(_ value: ReportValue, _ path: String, _ body: (String, Double) -> Void) {
        func childPath(_ name: String) -> String { path.isEmpty ? name : path + "." + name }
        switch value {
        case .integer(let number): body(path, Double(number))
        case .number(let number): body(path, number)
        case .object(let members): for member in members { flatten(member.value, childPath(member.name), body) }
        case .list(let elements):
            for (index, element) in elements.enumerated() {
                flatten(element, childPath(name(element) ?? "\(index)"), body)
            }
        case .null, .bool, .text: break
        }
    }

    private static func name(_ element: ReportValue) -> String? {
        guard case .object(let members) = element else { return nil }
        let words = members.sorted { $0.name < $1.name }.compactMap { member in
            if case .text(let text) = member.value { text } else { nil }
        }
        return words.isEmpty ? nil : words.joined(separator: "/")
    }

    /// The checks that ran before, and whose loss is a change.
    private var lost: Set<String> {
        Set(changes.filter { $0.id == DataChange.checks.id }.flatMap(\.findings).compactMap(\.kind))
    }

    /// A line for each change of the data, for each changed verdict with regressions first, and for each other check
    /// with new findings.
    var changedLines: [String] {
        let lost = lost
        // Every check is new to a subset that is new.
        let ran = checks.filter { $0.after != nil && !lost.contains($0.id) && (!earlierChecks.isEmpty || $0.isWorse) }
        var lines = changes.filter { $0.verdict > .pass }.map { "\($0.id): \($0.verdict.rawValue)  \($0.summary)" }
        lines += (ran.filter(\.isWorse) + ran.filter { !$0.isWorse }).map { check in
            "\(check.id): \(check.before?.rawValue ?? "not run") → \(check.after?.rawValue ?? "")  "
                + check.summaryAfter
        }
        lines += changes.filter { $0.verdict == .pass && $0.findings.contains(where: \.isAccepted) }
            .map { "\($0.id): \($0.summary)" }
        lines += acceptedRegressions.compactMap { new in
            new.detail(from: .warn).map { "\(new.check): no longer counts as new: \($0)" }
        }
        return lines
            + newFindings.filter { new in !ran.contains { $0.id == new.check && $0.isWorse } }
            .map { "\($0.check): \($0.detail)" }
    }

    /// The changed lines, one for all checks that were not run again, and what has stayed the same.
    var lines: [String] {
        let changed = changes.filter { !$0.findings.isEmpty }
        let lost = lost
        var lines = changedLines
        if lines.isEmpty { lines.append("no verdict changed") }
        let notRun = checks.filter { $0.after == nil && !lost.contains($0.id) }.map(\.id)
        if !notRun.isEmpty { lines.append("not run again: " + notRun.joined(separator: ", ")) }
        // What a pass cannot say is said too.
        let labels = changes.first { $0.id == DataChange.labels.id && $0.verdict == .pass && $0.findings.isEmpty }
        let subject =
            changed.isEmpty ? ["the rows, columns, types, missing values and distributions are about as before"] : []
        return lines + subject + (labels.map { [$0.summary] } ?? []) + assumptions
    }

    /// The comparison as it appears in the JSON report.
    var reported: ReportValue {
        [
            "with": .text(path),
            "checks": .list(
                checks.map {
                    [
                        "id": .text($0.id), "before": ReportValue($0.before?.rawValue),
                        "after": ReportValue($0.after?.rawValue), "summary_before": .text($0.summaryBefore),
                        "summary_after": .text($0.summaryAfter),
                    ]
                }),
            "changes": .list(changes.map(\.value)),
            "new": .list(newFindings.map { ["id": .text($0.check), "detail": .text($0.detail)] }),
            "splits": splits, "assumptions": ReportValue(texts: assumptions),
            "figures": .list(
                figures.map {
                    [
                        "check": .text($0.check), "figure": .text($0.path), "before": .number($0.before),
                        "after": .number($0.after),
                    ]
                }),
        ]
    }
}
