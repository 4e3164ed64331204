internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// A reading that rests on guesses. A report then opens with it, and gives neither a conclusion nor a repair.
struct DoubtfulReading: Equatable, Sendable {
    static let conclusion = "Check the reading first."

    let folder: String
    /// The lines of a settings file, followed by the roles as comments.
    let lines: [String]
    let questions: [ReadingQuestion]
    var example: AssembledExample?
    /// Whether any check has run on the rows.
    private let hasChecks: Bool
    var wasAllRead = true

    /// Returns nil if the user has described the data, or no question is open.
    init?(_ proposal: ReadingAccount.Proposal?, questions: [ReadingQuestion], columns: ExampleColumns?, hasChecks: Bool)
    {
        guard let proposal, !questions.isEmpty else { return nil }
        folder = proposal.folder
        lines = proposal.lines + (columns?.commentedLines ?? [])
        self.questions = questions
        self.hasChecks = hasChecks
    }

    var reason: String { "\(folder) can be read in more than one way. This is the likeliest." }

    var exampleHeading: String? { example.map { "Row 1 of \($0.place) would be this example:" } }

    /// Introduces the problems that are listed after the questions.
    func heading(ofProblems count: Int) -> String {
        guard count == 0 else {
            return "If that is right, there \(count == 1 ? "is" : "are") \(Wording.count(count, "problem")):"
        }
        guard hasChecks else { return "No checks were run." }
        return "If that is right, no check found a problem\(wasAllRead ? "" : " in the subsets that could be read")."
    }

    var nextStep: String {
        "To keep this description, and edit it if needed: "
            + (Surface.current == .python ? "pass settings=report.proposal" : "quorum init " + ShellWord.quoted(folder))
    }

    /// What a JSON report says about the reading.
    var members: [ReportValue.Member] {
        let text = (["version: \(SettingsFile.version)"] + lines).joined(separator: "\n") + "\n"
        let table: FindingTable<ReadingQuestion> = [
            .text("topic") { $0.topic.rawValue }, .text("question") { $0.text },
            .json("files") { .list($0.files.map { .text($0) }) },
            .json("columns") { .list($0.columns.map { .text($0) }) },
        ]
        return [
            .init(name: "proposal", value: (try? YAMLReader.node(of: text, maxSize: .max)).map(Self.value) ?? .null),
            .init(name: "proposal_text", value: .text(text)), .init(name: "doubts", value: table.values(questions)),
            .init(name: "example", value: example?.value ?? .null),
        ]
    }

    private static func value(of node: YAMLNode) -> ReportValue {
        switch node.content {
        case .null: .null
        case .scalar(let text): .text(text)
        case .list(let elements): .list(elements.map(value))
        case .mapping(let members): .object(members.map { .init(name: $0.key, value: value(of: $0.value)) })
        }
    }
}

extension Report {
    /// The problems without the one that only repeats the questions of a doubtful reading.
    var shownProblems: [Problem] { problems.filter { doubtful == nil || !repeatsQuestions($0) } }

    func repeatsQuestions(_ problem: Problem) -> Bool {
        guard problem.id == ReadingCheck.choices.id else { return false }
        return reading.account.doubts.isEmpty
            && self[check: problem.id]!.findings.allSatisfy { $0.kind != ReadingCheck.renamedKind }
    }
}
