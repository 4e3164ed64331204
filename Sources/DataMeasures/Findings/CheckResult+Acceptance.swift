internal import DatasetReader

extension [CheckResult] {
    /// The results with verdicts that count only the findings that are not accepted.
    ///
    /// An alarm that only repeats another is accepted with it, as far as that one accounts for it.
    func accepting(_ acceptances: [Acceptance], in data: some MeasurementContext, copiedRows: CopiedRows)
        -> [CheckResult]
    {
        guard !acceptances.isEmpty else { return self }
        let day = Acceptance.today
        var results = self
        let groups = FindingGroup.all(
            in: self, splits: data.outline.splits.map(\.name), textIsAnswer: data.roles.textIsAnswer
        ) { $0.verdict > .pass }
        for group in groups {
            guard let family = group.family else { continue }
            let size = group.size(copiedRows)
            for member in group.members {
                let check = firstIndex { $0.id == member.check.id }!
                results[check].findings[member.check.findings.firstIndex(of: member.finding)!].standing =
                    acceptances.compactMap { $0.standing(of: member.finding, in: family, size: size, on: day) }.best
            }
        }
        return results.accepting(acceptances, on: day)
    }

    /// The same, but only with the acceptances that name a check.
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

    /// False for a finding that would be accepted with its cause.
    func needsOwnAcceptance(_ finding: Finding, of result: CheckResult) -> Bool {
        finding.standing != nil || finding.cause(among: first { $0.id == result.cause }?.findings ?? []) == nil
    }
}

extension [Acceptance.Standing] {
    fileprivate var best: Element? { first { $0 == .accepted($0.acceptance) } ?? first }
}

extension CheckResult {
    private var verdictOfOpenFindings: Verdict { findings.filter(\.isOpen).map(\.verdict).max() ?? .pass }

    fileprivate func accepting(_ acceptances: [Acceptance], on day: String) -> CheckResult {
        var result = self
        for index in findings.indices where findings[index].verdict > .pass {
            let standings = acceptances.compactMap { $0.standing(of: findings[index], check: id, on: day) }
            result.findings[index].standing = (standings + [findings[index].standing].compactMap(\.self)).best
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
            result.summary = "accepted: " + summary
            result.advice = nil
            result.repair = .leaves
            return result
        }
        let open = findings.filter(\.isOpen)
        let lapsed = open.compactMap {
            $0.lapse(of: $0.label.isEmpty || findings.count == 1 ? "this" : "the finding \($0.label)")
        }
        let lead = findings.contains(where: \.isAccepted) ? summary(of: open) : summary
        result.summary = ([lead] + lapsed).joined(separator: "; ")
        return result
    }

    /// A summary that starts with the findings that still count, for a check that also has accepted ones.
    private func summary(of open: [Finding]) -> String {
        let own = clauses.filter { clause in open.contains(where: clause.describes) }
        if open.allSatisfy({ finding in own.contains { $0.describes(finding) } }) {
            let named = own.prefix(Measurement.maxNamedSymptoms).map(\.text)
            let more = own.count > named.count ? [Wording.count(own.count - named.count, "more finding")] : []
            return "not accepted: " + (named + more).joined(separator: "; ")
        }
        let labels = open.map(\.label).filter { !$0.isEmpty }
        guard !labels.isEmpty else { return summary }
        let list = labels.prefix(5).joined(separator: ", ") + (labels.count > 5 ? ", …" : "")
        return "not accepted: \(list); including what is accepted, \(summary)"
    }
}

extension Finding {
    /// Why the acceptance that names it does not hold, if there is such a one.
    func lapse(of subject: String) -> String? {
        switch standing {
        case .expired(let acceptance): "\(subject) was accepted only until \(acceptance.until!)"
        case .outgrown(let acceptance):
            "\(subject) has outgrown its accepted size of \(acceptance.size!.text)"
                + (ProblemFamily(rawValue: acceptance.check) == nil ? ": \(size.phrase)" : "")
        case .accepted, nil: nil
        }
    }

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
