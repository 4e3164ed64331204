internal import DatasetReader
internal import QuorumCore

extension Report {
    /// With more checks than this, those that passed share one line.
    private static let maxListedChecks = 6

    /// Formats the report for a terminal: the conclusion, what was read, the problems, and what to do next.
    public func text(_ style: TerminalStyle = .plain) -> String { text(style, listsAllChecks: false) }

    /// - Parameter page: The file to which the HTML report was written.
    package func text(_ style: TerminalStyle, listsAllChecks: Bool, page: String? = nil) -> String {
        var text = ReportLines(style: style)
        let problems = problems
        text.add([conclusion(problems), reason(problems)].filter { !$0.isEmpty }.joined(separator: " "))
        text.addBlank()
        let account = reading.lines(isComplete: listsAllChecks)
        text.addProposal(doubtful)
        addReading(to: &text, isComplete: listsAllChecks)
        text.addQuestions(doubtful)
        text.add(shownProblems, assuming: doubtful, isComplete: listsAllChecks)
        text.add(acceptedLines, under: "Accepted")
        let isComplete = listsAllChecks || checks.count <= Self.maxListedChecks
        text.add(shownNotes(isComplete: isComplete), under: "Notes")
        if account.isEmpty || listsAllChecks { text.add(roles, under: "Roles") }
        text.add(
            "\(tally) in \(Wording.decimal(seconds, 2)) s" + (isComplete ? "" : "; \(option: .all) lists them"),
            under: "Checks")
        if isComplete { addChecks(to: &text, withAlarms: listsAllChecks) }
        if let comparison {
            text.addBlank()
            text.add("Since \(comparison.path):")
            for line in comparison.lines { text.add(line, indent: 2, hanging: 2) }
        }
        text.addNextSteps(
            doubtful: doubtful, repair: repair(problems), acceptance: (instructionToAccept, linesToAccept),
            showsAcceptance: declared != nil, listsAll: listsAllChecks,
            hint: hint(on: problems, page: page))
        return text.lines.joined(separator: "\n") + "\n"
    }

    private func hint(on problems: [Problem], page: String?) -> String? {
        guard problems.defects.isEmpty else {
            let step = page.map { "open \($0)" } ?? "add --html report.html"
            return "To see the rows behind each problem, \(step). \(option: .all) shows how to accept one."
        }
        guard gateFailures?.isEmpty != false, let alarm = problems.first(where: { $0.verdict > .pass }) else {
            return nil
        }
        return "To fail on an observation, name it: \(option: .failOn, "fail," + alarm.id)"
    }

    /// What was read and noted about it, for a command that runs no checks.
    package func readingText(_ style: TerminalStyle) -> String {
        var text = ReportLines(style: style)
        addReading(to: &text, isComplete: false)
        text.add(doubtful?.questions.map(\.text) ?? [], under: "Check")
        text.add(remarks, under: "Notes")
        return text.lines.joined(separator: "\n") + "\n"
    }

    private func addReading(to text: inout ReportLines, isComplete: Bool) {
        let account = accountLines(isComplete: isComplete)
        for line in account { text.add(line.text, under: line.heading) }
        if account.isEmpty || reading.account.sources.contains(where: { $0.splits.count > 1 }) {
            text.add(inputs.map { "\($0.split) \(Wording.count($0.rows))" }.joined(separator: ", "), under: "Rows")
        }
    }

    private func addChecks(to text: inout ReportLines, withAlarms: Bool) {
        let shown = checksBySeverity.filter { $0.verdict == .pass || withAlarms && $0.verdict > .pass }
        let skipped = checks.filter { $0.verdict == .skipped }
        let width = shown.map(\.id.count).max() ?? 0
        if shown.count + skipped.count > 0 { text.addBlank() }
        for check in shown { text.add(check.summary, after: check.countedVerdict, name: check.id, nameWidth: width) }
        if !skipped.isEmpty { text.add(skipped.map(\.id).joined(separator: ", "), after: .skipped) }
    }

    /// The number of checks with each verdict.
    var tally: String {
        let words: [(Verdict, String)] = [
            (.fail, "failed"), (.warn, "warned"), (.pass, "passed"), (.skipped, "skipped"),
        ]
        let counts = words.compactMap { verdict, word -> String? in
            let ids = checks.filter { $0.countedVerdict == verdict }.map(\.id)
            return ids.isEmpty
                ? nil : "\(ids.count) \(word)" + (verdict == .fail ? " (\(ids.joined(separator: ", ")))" : "")
        }
        let accepted = acceptedCount > 0 ? "\(Wording.count(acceptedCount, "finding")) accepted" : nil
        return [caveat, accepted, checks.isEmpty ? "none" : counts.joined(separator: ", ")].compactMap(\.self).joined(
            separator: "; ")
    }

    /// Lists the column for each role and how it was chosen.
    var roles: String {
        guard case .object(let members) = settings["columns"] else { return "none" }
        let named = members.flatMap { member -> [String] in
            switch member.value {
            case .object: [Self.role(member.name, member.value)]
            case .list(let values): values.map { Self.role(member.name == "groups" ? "group" : member.name, $0) }
            default: []
            }
        }
        return named.isEmpty ? "none found" : named.joined(separator: ", ")
    }

    private static func role(_ name: String, _ value: ReportValue) -> String {
        guard case .text(let column) = value["column"], case .text(let chosen) = value["chosen"] else { return name }
        return "\(name) '\(column)' (\(chosen))"
    }
}
