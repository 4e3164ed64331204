internal import QuorumCore

extension Measurement {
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
        let first = ReportValue.Member(name: "kind", value: own["kind"] ?? ReportValue(kind))
        return ReportValue(
            [first] + values.filter { $0.name != "kind" && $0.name != "columns" },
            adding: ["columns": own["columns"] ?? columns, "verdict": .text(verdict.rawValue)])
    }
}

extension [ReportValue.Member] {
    init(_ pairs: KeyValuePairs<String, ReportValue>) { self = pairs.map { .init(name: $0.key, value: $0.value) } }
}
