extension [CheckResult] {
    /// The results with verdicts that count only the findings that are not accepted.
    ///
    /// An alarm that only repeats another is accepted with it, as far as that one accounts for it.
    func accepting(_ acceptances: [Acceptance], on day: String = Acceptance.today) -> [CheckResult] {
        guard !acceptances.isEmpty else { return self }
        let own = map { $0.accepting(acceptances, on: day) }
        let results = own.map { result in
            own.first { $0.id == result.cause }.map(result.following) ?? result
        }.map(\.withVerdictOfOpenFindings)
        return results.map { result in
            var result = result
            let cause = results.first { $0.id == result.cause }
            if result.verdict == .pass || cause?.verdict ?? .pass < result.verdict { result.cause = nil }
            return result
        }
    }

    /// For each open finding, the entry that would accept it. Those that would follow their cause are left out.
    var linesToAccept: [String] {
        flatMap { result in
            let causes = first { $0.id == result.cause }?.findings ?? []
            return result.findings.filter { $0.isOpen && ($0.standing != nil || $0.cause(among: causes) == nil) }
                .map { Acceptance.line(for: $0, of: result.id) }
        }
    }
}

extension CheckResult {
    private var verdictOfOpenFindings: Verdict { findings.filter(\.isOpen).map(\.verdict).max() ?? .pass }

    fileprivate func accepting(_ acceptances: [Acceptance], on day: String) -> CheckResult {
        var result = self
        for index in findings.indices where findings[index].verdict > .pass {
            let standings = acceptances.compactMap { $0.standing(of: findings[index], check: id, on: day) }
            result.findings[index].standing = standings.first { $0 == .accepted($0.acceptance) } ?? standings.first
        }
        return result
    }

    fileprivate func following(_ cause: CheckResult) -> CheckResult {
        var result = self
        for (index, finding) in findings.enumerated()
        where finding.standing == nil && finding.verdict > cause.verdictOfOpenFindings {
            result.findings[index].standing = finding.cause(among: cause.findings.filter(\.isAccepted))?.standing
        }
        return result
    }

    fileprivate var withVerdictOfOpenFindings: CheckResult {
        guard findings.contains(where: { $0.standing != nil }) else { return self }
        var result = self
        result.verdict = verdictOfOpenFindings
        guard result.verdict > .pass else {
            (result.summary, result.advice, result.isRepairable) = ("accepted: " + summary, nil, false)
            return result
        }
        let open = findings.filter(\.isOpen)
        let lapsed = open.compactMap { finding -> String? in
            let subject = finding.label.isEmpty || findings.count == 1 ? "this" : "the finding \(finding.label)"
            switch finding.standing {
            case .expired(let acceptance): return "\(subject) was accepted only until \(acceptance.until!)"
            case .outgrown(let acceptance):
                return "\(subject) has outgrown its accepted size of \(acceptance.size!.text): \(finding.size.phrase)"
            case .accepted, nil: return nil
            }
        }
        let others = open.filter { $0.standing == nil && !$0.label.isEmpty }.map(\.label)
        let isMixed = findings.contains(where: \.isAccepted) && !others.isEmpty
        let rest =
            isMixed
            ? ["not accepted: " + others.prefix(5).joined(separator: ", ") + (others.count > 5 ? ", …" : "")] : []
        result.summary = ([summary] + lapsed + rest).joined(separator: "; ")
        return result
    }
}

extension Finding {
    /// The finding that accounts for this one: in its column and splits, and with at least as many rows.
    fileprivate func cause(among others: [Finding]) -> Finding? {
        others.first { other in
            let columns = column.map { [$0] + $0.split(separator: ", ").map(String.init) }
            guard other.verdict > .pass, other.column.map({ columns?.contains($0) ?? true }) ?? true,
                other.splits.isEmpty || Set(splits).isSubset(of: other.splits)
            else { return false }
            return !size.isInRows || !other.size.isInRows || size.value <= other.size.value
        }
    }
}
