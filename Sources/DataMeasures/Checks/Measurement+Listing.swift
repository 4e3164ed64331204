internal import QuorumCore

extension Measurement {
    /// The measurement of a check that looks for several different faults. Each finding has its own values.
    ///
    /// - Parameter addsUp: Whether findings with one identity are parts of one fault, such as stretches of a split.
    ///   The values of the whole finding then list the values of its `parts`.
    init(
        listing findings: [Finding], overview: String, exampleLimit: Int, addsUp: Bool = false,
        rows: (() -> [FlaggedRow])? = nil
    ) {
        let alarms = findings.filter { $0.verdict == .fail } + findings.filter { $0.verdict == .warn }
        let examples = alarms.flatMap { $0.examples.prefix(max(1, exampleLimit / alarms.count)) }
        let all = Figure.table(title: "All findings", columns: ["Finding"], rows: alarms.map { [[$0].summary] })
        self.init(
            findings: addsUp ? Self.addingUp(findings) : findings, overview: overview,
            values: .object([]), examples: Array(examples.prefix(exampleLimit)),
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
            let partValues: [ReportValue] = same.filter { !$0.values.isEmpty }.map { .object($0.values) }
            finding.values = partValues.isEmpty ? [] : .init(["parts": .list(partValues)])
            findings.append(finding)
        }
        return findings
    }
}

extension [ReportValue.Member] {
    init(_ pairs: KeyValuePairs<String, ReportValue>) { self = pairs.map { .init(name: $0.key, value: $0.value) } }
}
