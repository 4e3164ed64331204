/// The findings of a check that are new, or larger than in an earlier report.
struct Regression: Equatable, Sendable {
    struct Entry: Equatable, Sendable {
        let verdict: Verdict
        /// What changed, such as "rows: 20 before, 40 now".
        let detail: String
    }

    let check: String
    let entries: [Entry]

    /// Nil if there are none.
    init?(_ check: CheckResult, since earlier: EarlierReport.Check?, _ data: DataComparison) {
        let open = check.findings.filter(\.isOpen)
        let change = earlier.map { "\($0.verdict.rawValue) before, \(check.verdict.rawValue) now" } ?? "not run before"
        let isWorse = check.verdict > earlier?.verdict ?? .skipped
        self.check = check.id
        if let known = earlier?.findings, earlier?.verdict != .skipped {
            entries = open.compactMap { finding in
                let before = known.first { $0.finding.isSame(as: finding) }
                let label = check.findings.count > 1 && !finding.label.isEmpty ? finding.label + ": " : ""
                if finding.standing != nil || before?.wasAccepted == true {
                    return Entry(verdict: finding.verdict, detail: label + "no longer accepted")
                }
                let growth = Growth(
                    novelty: data.novelty(in: finding.splits), isEstimated: check.traits.contains(.fitsModel))
                guard growth.isWorse(finding, than: before?.finding) else { return nil }
                let sizes = before.map {
                    "\(finding.size.unit): \($0.finding.size.figure) before, \(finding.size.figure) now"
                }
                return Entry(verdict: finding.verdict, detail: isWorse ? change : label + (sizes ?? "new"))
            }
        } else if let earlier, !isWorse {
            entries = Self.entries(of: open, check.values, since: earlier.values)
        } else {
            let isLuck = earlier?.verdict == .skipped && Growth(novelty: data.novelty(in: [])).runsByChance(check.id)
            entries = open.filter { !isLuck || $0.verdict == .fail }.map { Entry(verdict: $0.verdict, detail: change) }
        }
        if entries.isEmpty { return nil }
    }

    /// What changed in the findings with at least this verdict, or nil if there are none.
    func detail(from verdict: Verdict) -> String? {
        var details: [String] = []
        for entry in entries where entry.verdict >= verdict && !details.contains(entry.detail) {
            details.append(entry.detail)
        }
        return details.isEmpty ? nil : details.prefix(5).joined(separator: "; ") + (details.count > 5 ? "; …" : "")
    }

    /// Compares with a report that lists no findings, by the sizes in the values of both.
    private static func entries(of open: [Finding], _ values: ReportValue, since earlier: ReportValue) -> [Entry] {
        let (now, before) = (FindingCounts(values), FindingCounts(earlier))
        return open.compactMap { finding in
            if finding.standing != nil { return Entry(verdict: finding.verdict, detail: "no longer accepted") }
            if let column = finding.column, values.mentions(column), !earlier.mentions(column) {
                return Entry(verdict: finding.verdict, detail: finding.label + ": new")
            }
            let grown = now.counts.sorted { $0.key < $1.key }.lazy.compactMap { path, count -> String? in
                let old = before.counts[path]?.size ?? Finding.Size(0, unit: count.size.unit)
                guard count.column == nil || count.column == finding.column,
                    count.splits.isSubset(of: finding.splits) || finding.splits.isEmpty,
                    Growth(novelty: nil).exceeds(count.size, old, isFailure: finding.verdict == .fail)
                else { return nil }
                return (count.column.map { "'\($0)': " } ?? "")
                    + "\(count.name): \(old.figure) before, \(count.size.figure) now"
            }
            return grown.first.map { Entry(verdict: finding.verdict, detail: $0) }
        }
    }
}

extension ReportValue {
    fileprivate func mentions(_ text: String) -> Bool {
        switch self {
        case .text(let own): own == text
        case .list(let elements): elements.contains { $0.mentions(text) }
        case .object(let members): members.contains { $0.value.mentions(text) }
        case .null, .bool, .integer, .number: false
        }
    }
}
