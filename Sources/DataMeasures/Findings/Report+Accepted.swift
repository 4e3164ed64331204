internal import QuorumCore

extension Report {
    /// The results of the checks, and those of the comparison with an earlier report.
    private var allResults: [CheckResult] { checks + (comparison?.changes ?? []) }

    /// A sentence for each accepted finding, with its reason.
    var acceptedLines: [String] {
        allResults.flatMap { check in
            check.findings.filter(\.isAccepted).map { finding in
                let acceptance = finding.standing!.acceptance
                let subject = [check.id, finding.label].filter { !$0.isEmpty }.joined(separator: " ")
                let terms = [
                    finding.size == .whole ? nil : finding.size.phrase.text,
                    acceptance.check == check.id ? acceptance.until.map { "until " + $0 } : "with " + acceptance.check,
                ].compactMap(\.self)
                return subject + (terms.isEmpty ? "" : " (\(terms.joined(separator: ", ")))") + ": " + acceptance.reason
            }
        }
    }

    /// The number of accepted findings, without those that only repeat another.
    var acceptedCount: Int {
        let acceptances = allResults.flatMap(\.findings).filter(\.isAccepted).compactMap(\.standing?.acceptance)
        let ofProblems = Set(acceptances.filter { ProblemFamily(rawValue: $0.check) != nil }.map(\.line))
        return allResults.reduce(ofProblems.count) { count, check in
            count + check.findings.count { $0.isAccepted && $0.standing?.acceptance.check == check.id }
        }
    }

    /// The entries of `accept` for the open findings, the most severe first.
    var linesToAccept: [String] { problems.flatMap(\.acceptances).map { "  - " + $0 } }

    var instructionToAccept: String {
        "To accept a problem, add its line under accept: in \(declared?.path ?? "a \(option: .settings) file"), with "
            + "a reason:"
    }
}
