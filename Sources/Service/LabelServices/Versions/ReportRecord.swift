package import Exporter

/// What a report's job keeps of the report. It shows no label, so reading it is not recorded.
package struct ReportRecord: Codable, Sendable {
    package struct Summary: Codable, Sendable {
        /// The severity of the worst defect that is not accepted. `pass` if there are only observations, or nothing.
        let defects: GateResult.Verdict
        /// Whether the examples have recordings, whose leakage only `leakage.audio` finds.
        let hasRecordings: Bool

        package init(defects: GateResult.Verdict, hasRecordings: Bool) {
            (self.defects, self.hasRecordings) = (defects, hasRecordings)
        }
    }

    /// The verdict of each check.
    package let checks: [String: String]
    package let summary: Summary?

    package init(checks: [String: String], summary: Summary?) { (self.checks, self.summary) = (checks, summary) }

    /// Also reads what earlier releases stored, which is only `checks`.
    package static func read(_ json: String) -> Self? {
        (try? Self(storedJSON: json))
            ?? (try? [String: String](storedJSON: json)).map { Self(checks: $0, summary: nil) }
    }
}
