package import LabelStore

/// What the quality gate found in the rows of an export. The same rows and rules always give the same result.
package struct GateResult: Sendable, Hashable, Codable {
    package enum Verdict: String, Sendable, Codable, CaseIterable {
        case pass, warn, fail
        /// Nothing could be tested, such as leakage between splits if there is only one.
        case skipped
        /// The gate was turned off.
        case notChecked = "not checked"
    }

    /// The outcome of one check.
    package struct Check: Sendable, Hashable, Codable {
        /// Stands for the checks that compare splits.
        package static let singleSplit = Check(
            id: "leakage.exact_overlap", verdict: .skipped, summary: "there is only one split")

        /// The check's id, such as `leakage.audio`.
        package let id: String
        /// What it found.
        package let verdict: Verdict
        /// The finding with its counts.
        package let summary: String

        package init(id: String, verdict: Verdict, summary: String) {
            self.id = id
            self.verdict = verdict
            self.summary = summary
        }
    }

    /// A finding that stops the export unless it is accepted.
    package struct Failure: Sendable, Hashable, Codable {
        /// The id of the check that failed.
        package let check: String
        /// The finding with its counts.
        package let summary: String
        /// The ids of the first affected examples.
        package let examples: [String]

        package init(check: String, summary: String, examples: [String]) {
            self.check = check
            self.summary = summary
            self.examples = examples
        }
    }

    /// A problem of the version's report that a manager has accepted.
    package struct Accepted: Sendable, Hashable, Codable {
        /// The problem's id, such as `leakage.copies`.
        package let problem: String
        /// Its title, and its size in the whole version.
        package let summary: String
        /// Why it is acceptable.
        package let reason: String

        package init(_ accepted: AcceptedProblem) {
            problem = accepted.decision.problem
            summary = accepted.decision.summary
            reason = accepted.decision.reason
        }
    }

    /// The rules that apply unless others are given.
    package static let defaultRules = "leakage:fail"
    package static let notChecked = GateResult(
        verdict: .notChecked, failOn: "none", checks: [], failures: [], reason: nil)

    /// `fail` if there are failures, even accepted ones.
    package let verdict: Verdict
    /// The rules, in the syntax of `--fail-on`.
    package let failOn: String
    /// The checks that ran. With only one split, a skipped one says that leaks could not be looked for.
    package let checks: [Check]
    package let failures: [Failure]
    /// Why the failures were accepted; nil if there are none or they were not accepted.
    package let reason: String?
    /// The version's accepted problems, if it has any. They do not count for the verdict.
    package var accepted: [Accepted]?
    /// The checks for label leakage that did not run, because the rows are chats without their labels. Absent otherwise.
    package var omitted: [String]?

    package var stopsExport: Bool { !failures.isEmpty && reason == nil }

    /// The outcome in a few words, to follow "Quality gate: ".
    package var summary: String {
        let hasOneSplit = checks.contains(.singleSplit)
        return switch verdict {
        case .pass: accepted == nil ? "passed" : "passed with accepted problems"
        case .warn: hasOneSplit ? "has warnings, and was not checked for leaks" : "passed with warnings"
        case .fail: stopsExport ? "failed" : "failed, exported anyway"
        case .skipped: hasOneSplit ? "not checked for leaks" : "no check applies"
        case .notChecked: "not checked"
        }
    }
}

extension GateResult {
    package init(failOn: String, checks: [Check], failures: [Failure], reason: String?) {
        let worst = [Verdict.warn, .skipped, .pass].first { verdict in checks.contains { $0.verdict == verdict } }
        self.init(
            verdict: failures.isEmpty ? worst ?? .skipped : .fail, failOn: failOn, checks: checks, failures: failures,
            reason: failures.isEmpty ? nil : reason)
    }
}

extension GateResult.Failure: CustomStringConvertible {
    package var description: String {
        "\(check): \(summary)" + (examples.isEmpty ? "" : " (for example \(examples.joined(separator: ", ")))")
    }
}
