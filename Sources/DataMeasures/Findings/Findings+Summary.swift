internal import QuorumCore

/// The sentences of a check's result, which are made of its findings.
extension [Finding] {
    static let maxNamed = 3

    /// The statements of the first findings, each with its statistic, and the number of the others.
    var summary: String {
        let clauses = map { finding in
            finding.statement.text + (finding.statistic.map { " (\($0))" } ?? "")
                + (finding.detail.map { "; \($0)" } ?? "")
        }.distinct
        let omitted = clauses.count - Self.maxNamed
        return (clauses.prefix(Self.maxNamed) + (omitted > 0 ? [Wording.count(omitted, "more finding")] : []))
            .joined(separator: "; ")
    }

    /// The remedies of the findings that the summary names, or nil if those findings have none of their own.
    var advice: Message? {
        let remedies = prefix(Self.maxNamed).compactMap(\.advice).distinct
        return remedies.isEmpty ? nil : remedies.joined(by: " ")
    }
}
