internal import DatasetReader
internal import QuorumCore

/// The sections that the report of a dataset shares with that of a collection.
extension ReportLines {
    private static let maxLinesToAccept = 12
    private static let maxProposalLines = 30

    mutating func add(_ lines: [String], under heading: String) {
        for (index, line) in lines.enumerated() { add(line, under: index == 0 ? heading : "") }
    }

    mutating func addProposal(_ reading: DoubtfulReading?) {
        guard let reading else { return }
        for line in reading.lines.prefix(Self.maxProposalLines) { addUnwrapped("  " + line) }
        if reading.lines.count > Self.maxProposalLines {
            addUnwrapped("  # and \(Wording.count(reading.lines.count - Self.maxProposalLines)) more lines")
        }
        addBlank()
    }

    mutating func addQuestions(_ reading: DoubtfulReading?) {
        guard let reading else { return }
        if let example = reading.example, let heading = reading.exampleHeading {
            addBlank()
            add(heading)
            addBlank()
            addTable(example.table)
        }
        addBlank()
        add("Please check:")
        for (number, question) in zip(1..., reading.questions) {
            add("\(number). \(question.text)", indent: 2, hanging: 3)
        }
    }

    /// Adds the defects, and then the observations in a line each.
    ///
    /// - Parameter doubtful: The reading that must be right for the problems to hold. They then get no advice.
    mutating func add(_ problems: [Problem], assuming doubtful: DoubtfulReading?, isComplete: Bool) {
        let isConditional = doubtful != nil
        let listed = problems.defects
        // A run that fails for unread files does so whatever they hold.
        let (unread, found) = (
            listed.filter { $0.id == ReadingCheck.files.id }, listed.filter { $0.id != ReadingCheck.files.id }
        )
        if let doubtful {
            addBlank()
            add(doubtful.heading(ofProblems: found.count))
        }
        let shown = isConditional ? found : listed
        for (number, problem) in zip(1..., shown) {
            add(problem, number: shown.count > 1 ? number : nil, withAdvice: !isConditional, isComplete: isComplete)
        }
        if isConditional, !unread.isEmpty {
            addBlank()
            add("Until you confirm that so much may be left out, the run fails. [\(unread[0].id)]")
        }
        addBlank()
        guard !problems.observations.isEmpty else { return }
        add("Observations (true of the data, and perhaps intended)", hanging: 2)
        for problem in problems.observations { add(problem.briefLine, indent: indent(nameWidth: 0), hanging: 2) }
        addBlank()
    }

    private mutating func add(_ problem: Problem, number: Int?, withAdvice: Bool, isComplete: Bool) {
        let indent = indent(nameWidth: 0)
        addBlank()
        add((number.map { "\($0). " } ?? "") + "\(problem.heading) [\(problem.id)]", after: problem.verdict)
        let paragraphs = problem.paragraphs(isComplete: isComplete)
        for sentences in paragraphs {
            add(sentences.joined(separator: " "), indent: indent, hanging: paragraphs.count > 1 ? 2 : 0)
        }
        let width = problem.quotes.map(\.place.count).max() ?? 0
        for quote in problem.quotes {
            let padding = String(repeating: " ", count: width - quote.place.count + 2)
            add(quote.place + padding + quote.phrase, indent: indent + 2, hanging: 2)
        }
        if withAdvice, let advice = problem.advice { add("→ " + advice, indent: indent, hanging: 2) }
    }

    /// Adds what to do next: to confirm the reading, or else to repair the data and to accept or examine problems.
    mutating func addNextSteps(
        doubtful: DoubtfulReading?, repair: (promise: String, command: String)?,
        acceptance: (instruction: String, lines: [String]), showsAcceptance: Bool, listsAll: Bool, hint: String?
    ) {
        if let (promise, command) = repair {
            addBlank()
            addUnwrapped("Repair: " + command)
            add(promise + ".", indent: 8)
        }
        if showsAcceptance || listsAll {
            addAcceptances(acceptance.lines, after: acceptance.instruction, listsAll: listsAll)
        } else if let hint, doubtful == nil {
            if repair == nil { addBlank() }
            add(hint)
        }
        guard let doubtful else { return }
        addBlank()
        addUnwrapped(doubtful.nextStep)
    }

    private mutating func addAcceptances(_ lines: [String], after instruction: String, listsAll: Bool) {
        guard !lines.isEmpty else { return }
        addBlank()
        add(instruction, hanging: 2)
        let shown = lines.prefix(listsAll ? .max : Self.maxLinesToAccept)
        for line in shown { addUnwrapped(line) }
        if shown.count < lines.count { add("# \(option: .all) lists \(lines.count - shown.count) more", indent: 2) }
    }
}
