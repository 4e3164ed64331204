internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension Report {
    /// The maximum number of rows shown per table.
    private static let maxMarkdownRows = 40

    /// The report as Markdown, for a pull request.
    public func markdown() -> String {
        let problems = problems
        var lines = ["# \(title)", "", "**\(conclusion(problems))** \(Self.escaped(reason(problems)))", ""]
        let notes = shownNotes(isComplete: true)
        lines += Self.markdown(
            of: accountLines(isComplete: false), doubtful: doubtful, shownProblems, repair: repair(problems))
        lines += ["## What was measured", "", "Checks: \(tally).", ""]
        if !notes.isEmpty { lines += notes.map { "- " + Self.escaped($0) } + [""] }
        lines += Self.table(
            ["Split", "Rows", "Columns", "File", "SHA-256"],
            inputs.map {
                [
                    $0.split, Wording.count($0.rows), Wording.count($0.columns.count), $0.path ?? "–",
                    $0.sha256.map { String($0.prefix(12)) } ?? "–",
                ]
            })
        lines += ["Column roles: \(Self.escaped(roles)).", ""]
        lines += Self.table(
            ["Verdict", "Check", "Finding"], checksBySeverity.map { [$0.countedVerdict.rawValue, $0.id, $0.summary] })
        if let comparison {
            lines += ["## Since \(Self.escaped(comparison.path))", ""]
            lines += comparison.lines.map { "- " + Self.escaped($0) } + [""]
            let rows = Array(Self.rows(comparison).prefix(Self.maxMarkdownRows))
            if !rows.isEmpty { lines += Self.table(["Check", "Metric", "Before", "After"], rows) }
        }
        if !acceptedLines.isEmpty {
            lines += ["## Accepted", ""] + acceptedLines.map { "- " + Self.escaped($0) } + [""]
        }
        if declared != nil, !linesToAccept.isEmpty {
            // An indented block needs no fence, which a column's name could close.
            lines += ["## Accepting findings", "", Self.escaped(instructionToAccept), ""]
            lines += linesToAccept.prefix(Self.maxMarkdownRows).map { "    " + $0 } + [""]
        }
        for check in checksBySeverity where check.verdict != .skipped {
            lines += [
                "## \(check.title) (`\(check.id)`): \(check.countedVerdict.rawValue)", "", Self.escaped(check.summary),
                "",
            ]
            if let cause = check.cause { lines += ["This has the same cause as `\(cause)`.", ""] }
            for case .table(let title, let columns, let rows) in check.figures {
                lines += ["### \(Self.escaped(title))", ""]
                lines += Self.table(columns, Array(rows.prefix(Self.maxMarkdownRows)))
            }
        }
        lines += ["Measured with Quorum \(QuorumVersion.current).", ""]
        return lines.joined(separator: "\n")
    }

    /// The sections that the report of a dataset shares with that of a collection.
    static func markdown(
        of account: [AccountLine], doubtful: DoubtfulReading?, _ problems: [Problem],
        repair: (promise: String, command: String)?
    ) -> [String] {
        var lines = doubtful.map { $0.lines.map { "    " + TerminalText.plain($0) } + [""] } ?? []
        lines += account.flatMap { ["**\($0.heading):** \(Self.escaped($0.text))", ""] }
        if let doubtful {
            if let example = doubtful.example, let heading = doubtful.exampleHeading {
                lines += [escaped(heading), ""] + table(["Role", "Column", "Cell"], example.table)
            }
            lines += ["## Please check", ""] + zip(1..., doubtful.questions).map { "\($0). " + escaped($1.text) }
            lines += [
                "", escaped(doubtful.nextStep), "",
                doubtful.heading(ofProblems: problems.defects.count), "",
            ]
        }
        for (index, problem) in problems.defects.enumerated() {
            let size = problem.size.map { ", in " + Self.escaped($0) } ?? ""
            lines += ["## \(index + 1). \(problem.title)\(size) (`\(problem.id)`): \(problem.verdict.rawValue)", ""]
            lines += problem.paragraphs().flatMap { [Self.escaped($0.joined(separator: " ")), ""] }
            lines += problem.quotes.flatMap { ["> " + Self.escaped("\($0.place): \($0.phrase)"), ""] }
            if let advice = problem.advice { lines += ["**What to do:** \(Self.escaped(advice))", ""] }
        }
        if let (promise, command) = repair {
            lines += [promise + ":", "", "    " + TerminalText.plain(command), ""]
        }
        let observations = problems.observations.map { "- " + Self.escaped($0.briefLine) }
        return lines + (observations.isEmpty ? [] : ["## Observations", ""] + observations + [""])
    }

    static func rows(_ comparison: ReportComparison) -> [[String]] {
        comparison.figures.map {
            [$0.check, $0.path, Wording.decimal($0.before, 4), Wording.decimal($0.after, 4)]
        }
    }

    static func table(_ columns: [String], _ rows: [[String]]) -> [String] {
        guard !rows.isEmpty else { return ["none", ""] }
        func line(_ cells: [String]) -> String { "| " + cells.map(escaped).joined(separator: " | ") + " |" }
        return [line(columns), "|" + String(repeating: " --- |", count: columns.count)] + rows.map(line) + [""]
    }

    /// Escapes Markdown syntax and replaces control characters.
    static func escaped(_ text: String) -> String {
        var escaped = ""
        for scalar in TerminalText.plain(text).unicodeScalars {
            switch scalar {
            case "|", "*", "<", ">", "[", "]", "\\", "#", "`", "&", "~": escaped += "\\\(scalar)"
            default: escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }
}
