internal import QuorumCore
internal import TableScans

/// What a settings file says that no option does. Every task of a distributed job knows it.
package struct Declarations: Codable, Equatable, Sendable {
    /// The settings file.
    let path: String
    let rules: [Rule]
    let acceptances: [Acceptance]
    /// The version of the file's format, or nil if the file states none.
    var version: Int?

    /// The report's notes about the file.
    func notes(_ checks: [CheckResult]) -> [String] {
        let leftOut = !checks.isEmpty && rules.contains { rule in !checks.contains { $0.id == RuleCheck(rule).id } }
        return ["the settings in \(path) were used" + (leftOut ? ", but \(option: .checks) leaves out rules" : "")]
            + notesOnIdleAcceptances(checks)
    }

    /// A note for each acceptance whose check has run without making its finding.
    func notesOnIdleAcceptances(_ checks: [CheckResult]) -> [String] {
        let used = checks.flatMap { $0.findings.compactMap { $0.standing?.acceptance } }
        let unused = acceptances.filter { acceptance in
            !used.contains(acceptance) && checks.contains { $0.id == acceptance.check }
        }
        return unused.map { acceptance in
            let hasOthers = checks.contains { $0.id == acceptance.check && $0.verdict > .pass }
            return "line \(acceptance.line) of \(path) accepts a finding that \(acceptance.check) did not make; "
                + (hasOthers
                    ? "compare its column, splits and kind with the report's" : "remove it if it is mended")
        }
    }
}
