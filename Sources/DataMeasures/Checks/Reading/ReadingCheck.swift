internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The checks of the family `reading`, which say that the other checks may have judged the wrong data.
///
/// They need not be chosen, and are in a report only if they find something.
enum ReadingCheck: String, CaseIterable, Check {
    case files, choices, lines

    /// The kind of finding for a file that could as well be read in another way.
    static let alternativesKind = "alternatives"
    /// The kind of finding for a column that seems to have another name in another split.
    static let renamedKind = "renamed"

    static let ids = Set(allCases.map(\.id))

    var traits: Set<CheckTrait> { [] }

    var id: String { "reading." + rawValue }
    var approach: CheckApproach { .search }
    var advice: String { "Check what was read. Name the files, or correct them, and measure again." }

    var title: String {
        switch self {
        case .files: "Unread data"
        case .choices: "Uncertain reading"
        case .lines: "Lines left out"
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome { outcome(data) }

    func outcome(_ data: some MeasurementContext) -> CheckOutcome {
        Self.outcome(of: findings(data))
    }

    private static func outcome(of findings: [Finding]) -> CheckOutcome {
        .measured(Measurement(listing: findings, overview: "all was read", exampleLimit: 0, addsUp: true))
    }

    func findings(_ data: some MeasurementContext) -> [Finding] {
        switch self {
        case .files: findings(data.outline.account, questions: [])
        case .choices: findings(data.outline.account, questions: data.outline.questions) + renamedColumns(data)
        case .lines: data.settings.declared == nil ? [] : Self.linesLeftOut(data.outline.account)
        }
    }

    /// The findings that need no rows.
    func findings(_ account: ReadingAccount, questions: [ReadingQuestion]) -> [Finding] {
        switch self {
        case .files: unreadData(account) + unreadParts(account)
        case .choices: doubts(account, questions: questions)
        case .lines: []
        }
    }

    /// The result for a whole collection, or nil if the check finds nothing there.
    func result(for account: ReadingAccount, questions: [ReadingQuestion]) -> CheckResult? {
        let found = findings(account, questions: questions)
        return found.isEmpty ? nil : result(of: Self.outcome(of: found))
    }

    /// The questions whose findings the user has not accepted.
    static func open(_ questions: [ReadingQuestion], of account: ReadingAccount, results: [CheckResult])
        -> [ReadingQuestion]
    {
        questions.filter { question in
            let isFailure = Self.isFailure(question, in: account)
            let findings = results.first { $0.id == (isFailure ? files : choices).id }?.findings ?? []
            return !findings.contains { $0.isAccepted && (isFailure || $0.kind == kind(of: question)) }
        }
    }

    private static func isFailure(_ question: ReadingQuestion, in account: ReadingAccount) -> Bool {
        question.topic == .leftOut && !account.missedFiles.isEmpty
    }

    private static func kind(of question: ReadingQuestion) -> String {
        switch question.topic {
        case .leftOut: "splits"
        case .versions, .media, .annotations, .input, .target: question.topic.rawValue
        case .parts, .pooled, .join, .variants, .subsets, .classes, .synonyms, .training, .renamed, .examples:
            alternativesKind
        }
    }

    private func unreadData(_ account: ReadingAccount) -> [Finding] {
        let missed = account.missedFiles
        guard !missed.isEmpty else { return [] }
        let questions = account.questionsAboutUnread.filter { $0.topic == .leftOut }
        let remedy: Message =
            missed.contains { $0.reason == .undescribed }
            ? "Name these files in the settings, or list them under skip."
            : "Confirm or correct the reading with quorum init, or name the files of each split with \(option: .train), "
                + "\(option: .validation) and \(option: .test)."
        let unread = Finding(
            verdict: .fail, size: .init(Double(missed.count), unit: "files"),
            statement: "\(percent: account.unreadShare) of the data was not read. \(Self.clause(questions))",
            advice: "The other results cover only what was read. \(remedy)")
        return [
            unread.with(values: [
                "bytes": .integer(missed.reduce(0) { $0 + $1.bytes }),
                "read_bytes": .integer(account.readBytes),
            ])
        ]
    }

    /// Returns the questions without the final period. The reader words them only in English.
    private static func clause(_ questions: [ReadingQuestion]) -> Message {
        Message(verbatim: String(questions.map(\.text).joined(separator: " ").dropLast()))
    }

    private func unreadParts(_ account: ReadingAccount) -> [Finding] {
        account.omissions.map { omission in
            Finding(
                verdict: .fail, kind: "parts", size: .whole,
                statement: "\(omission.path, as: .subject): \(omission.message)",
                advice: "The other results cover only what was read. Choose one part, or save each as a file.")
        }
    }

    private func doubts(_ account: ReadingAccount, questions: [ReadingQuestion]) -> [Finding] {
        let advice: Message =
            "Confirm or correct the reading with quorum init, or name the files with \(option: .train) and \(option: .test)."
        let aboutFolder = questions.filter { !Self.isFailure($0, in: account) }.map {
            Finding(verdict: .warn, kind: Self.kind(of: $0), size: .whole, statement: Self.clause([$0]), advice: advice)
        }
        let aboutFiles = account.doubts.map {
            Finding(
                verdict: .warn, kind: Self.alternativesKind, size: .whole, statement: Message(verbatim: $0),
                advice: "Check that this is what you meant.")
        }
        return aboutFolder + aboutFiles
    }

    /// A column that stands where the training split has another of the same type, each in only one of the two.
    private func renamedColumns(_ data: some MeasurementContext) -> [Finding] {
        guard data.outline.splits.count > 1 else { return [] }
        let base = data.outline.splits[data.trainingSplit]
        let baseNames = Set(base.columnNames)
        return data.outline.splits.filter { $0.columns.count == base.columns.count }.flatMap { split in
            let names = Set(split.columnNames)
            return zip(base.columns, split.columns).filter { old, new in
                old.type == new.type && !names.contains(old.name) && !baseNames.contains(new.name)
                    && !RoleNames.suggestsIdentity(new.name) && !data.roles.ignored.contains(old.name)
            }.map { old, new in
                Finding(
                    verdict: .warn, column: old.name, kind: Self.renamedKind, size: .whole,
                    statement:
                        "\(split.name) has '\(new.name)' where \(base.name) has '\(old.name)', so they were not compared",
                    advice:
                        "If the column was renamed, give it one name in all splits, or say so under rename in a settings file."
                )
            }
        }
    }

    /// Rules must see every row of a file, so whatever the reader has guessed to be no row needs to be accepted.
    static func linesLeftOut(_ account: ReadingAccount) -> [Finding] {
        account.sources.flatMap { source in
            source.skipped.filter(\.reason.isGuess).map { skipped in
                Finding(
                    verdict: .fail, kind: skipped.reason.rawValue,
                    size: .init(Double(skipped.count), unit: Finding.Size.rowsUnit),
                    statement: "no rule has seen \(skipped.phrase) of \(source.path, as: .subject)",
                    advice: "Look at these lines: a failed export ends in its error message. If they are not data, "
                        + "delete them or accept this finding."
                ).with(values: ["file": .text(source.path), "rows": .integer(skipped.count)])
            }
        }
    }
}

extension DatasetOutline {
    var questions: [ReadingQuestion] { questions(hasImages: !pictureParts.isEmpty) }
}
