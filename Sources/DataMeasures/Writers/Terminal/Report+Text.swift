internal import DatasetReader
internal import QuorumCore

extension Report {
    /// With more checks than this, those that passed share one line.
    private static let maxListedChecks = 6
    private static let maxLinesToAccept = 12

    /// Formats the report for a terminal: the verdict, notes, each alarm with its advice, and a line for the rest.
    public func text(_ style: TerminalStyle = .plain) -> String { text(style, listsAllChecks: false) }

    package func text(_ style: TerminalStyle, listsAllChecks: Bool) -> String {
        var text = ReportLines(style: style)
        let rows = inputs.map { "\($0.split) \(Wording.count($0.rows))" }.joined(separator: ", ")
        if checks.isEmpty, verdict == .skipped {
            text.add("No checks were run  (rows: \(rows))", hanging: 8)
        } else {
            text.add("\(headline)  (rows: \(rows))", after: verdict)
        }
        if let shape { text.add("the examples are \(shape)", indent: 8, hanging: 2) }
        let isComplete = listsAllChecks || checks.count <= Self.maxListedChecks
        for note in remarks where isComplete || !MissingInputNotes.isDetail(note) {
            text.add(note, indent: 8, hanging: 2)
        }
        let account = reading.lines(isComplete: listsAllChecks)
        if !account.isEmpty { text.addBlank() }
        for line in account { text.add(line.text, under: line.heading) }
        text.addBlank()
        let passed = checks.filter { $0.verdict == .pass }
        let shown = alarms + (isComplete ? passed : [])
        let width = shown.map(\.id.count).max() ?? 0
        for (index, check) in shown.enumerated() {
            text.add(check.summary, after: check.verdict, name: check.id, nameWidth: width)
            let indent = text.indent(nameWidth: width)
            for other in repeats(of: check) {
                text.add("also \(other.id): \(other.summary)", indent: indent, hanging: 2)
            }
            // Checks in a row with the same advice share it.
            if let advice = check.advice, advice != shown.dropFirst(index + 1).first?.advice {
                text.add("→ " + advice, indent: indent, hanging: 2)
            }
        }
        let skipped = checks.filter { $0.verdict == .skipped }
        if isComplete {
            if !skipped.isEmpty { text.add(skipped.map(\.id).joined(separator: ", "), after: .skipped) }
        } else {
            text.add(
                "\(Wording.count(passed.count, "check")), and \(skipped.count) skipped; \(option: .all) lists them",
                after: .pass)
        }
        if let command = alarms.lazy.compactMap(repair).first {
            text.addBlank()
            text.addUnwrapped("Repair: " + command)
        }
        if let comparison {
            text.addBlank()
            text.add("Since \(comparison.path):")
            for line in comparison.lines { text.add(line, indent: 2, hanging: 2) }
        }
        addAcceptances(to: &text, listsAll: listsAllChecks)
        text.addBlank()
        if account.isEmpty || listsAllChecks { text.add("Column roles: \(roles)", hanging: 2) }
        text.add("\(Wording.decimal(seconds, 2)) s")
        return text.lines.joined(separator: "\n") + "\n"
    }

    private func addAcceptances(to text: inout ReportLines, listsAll: Bool) {
        let (accepted, lines) = (acceptedLines, declared != nil || listsAll ? linesToAccept : [])
        if !accepted.isEmpty {
            text.addBlank()
            text.add("Accepted:")
            for line in accepted { text.add(line, indent: 2, hanging: 2) }
        }
        guard !lines.isEmpty else { return }
        text.addBlank()
        text.add(instructionToAccept, hanging: 2)
        let shown = lines.prefix(listsAll ? .max : Self.maxLinesToAccept)
        for line in shown { text.addUnwrapped(line) }
        if shown.count < lines.count {
            text.add("# \(option: .all) lists \(lines.count - shown.count) more", indent: 2)
        }
    }

    /// A one-line tally of the verdicts.
    var headline: String {
        let counts = [Verdict.fail, .warn, .pass, .skipped].map { verdict in
            (verdict: verdict, count: checks.count { $0.verdict == verdict && $0.cause == nil })
        }
        let words = counts.filter { $0.count > 0 }.map { entry in
            switch entry.verdict {
            case .fail: "\(Wording.count(entry.count, "check")) failed"
            case .warn: "\(Wording.count(entry.count, "warning"))"
            case .pass: "\(entry.count) passed"
            case .skipped: "\(entry.count) skipped"
            }
        }
        let accepted = acceptedCount > 0 ? "\(Wording.count(acceptedCount, "finding")) accepted" : nil
        return [caveat, words.joined(separator: ", "), accepted].compactMap { $0 }.joined(separator: "; ")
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
