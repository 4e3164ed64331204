package import DatasetReader
internal import DurableFiles
internal import Foundation
package import QuorumCore

/// `findings.json`: the rows that a report's checks flag, whatever their verdicts, as its page shows and repairs them.
package struct Findings: Encodable {
    struct Finding: Encodable {
        /// The numbers of flagged rows: in all, by split, by kind of flaw and by column.
        let rows: Int
        let splits: [String: Int]
        let kinds: [String: Int]
        let columns: [String: Int]
        /// The number of rows that cleaning would drop for this check.
        let surplus: Int
        /// The first rows. Those of one list belong together.
        let examples: [[Example]]
        /// Only for a version.
        let tasks: Tasks?
    }

    /// The rows of a problem about copies, which several checks may have found.
    struct Copies: Encodable {
        let problem: String
        let splits: [String]
        let rows: Finding
    }

    struct Example: Encodable {
        let split: String
        let file: String?
        /// The index in its file.
        let row: Int
        let task: TaskID?
        let isRecording: Bool
        let text: String?
        let label: String?
        let suggestedLabel: String?
    }

    struct AssembledCell: Encodable {
        let role: String
        let column: String
        let text: String
    }

    struct Tasks: Encodable {
        let all: [TaskID]
        /// Those to discard.
        let surplus: [TaskID]
        /// Those whose label may be wrong.
        let doubted: [TaskID]
        /// Those that belong together.
        let sets: [[TaskID]]
    }

    /// The checks that doubt the label of every row that they flag.
    package static let labelChecks = Measures.checkIDs(with: .doubtsLabels)
    /// The check that finds a label in several spellings.
    package static let spellingCheck = InconsistentValues().id
    /// The checks whose groups are copies of one recording, which should have one label.
    private static let recordingChecks = Measures.checkIDs(with: .readsRecordings)
    private static let maxExampleRows = 24
    private static let maxRowsPerExample = 4
    private static let maxFirstValues = 3
    private static let maxTextLength = 300

    /// By check.
    private var checks: [String: Finding] = [:]
    private var copies: [Copies] = []
    /// By column. Only for files.
    private var firstValues: [String: [String]]?
    /// The first training row as the checks see it. Only for files.
    private var example: [AssembledCell]?
    /// Whether the problem `reading.choices` says no more than the report's `doubts`. Only for files.
    package var repeatsQuestions: Bool?

    /// Has only what shows how files were read.
    package init(withoutRowsOf report: Report, about input: Dataset) {
        firstValues = Self.firstValues(of: report, input)
        repeatsQuestions = report.repeatsItsQuestions
        example = report.example?.cells.map { AssembledCell(role: $0.role, column: $0.column, text: $0.text) }
    }

    /// - Parameters:
    ///   - folder: The folder with the flagged rows.
    ///   - tasks: For a version, the task of each row of each split.
    package init(of report: Report, rowsIn folder: String, about input: Dataset, tasks: [[TaskID]]?) throws {
        if tasks == nil { self = Findings(withoutRowsOf: report, about: input) }
        for check in report.checks where check.verdict != .skipped {
            let flagged = try FlaggedRows(of: check.id, in: folder, about: input)
            guard !flagged.lines.isEmpty else { continue }
            checks[check.id] = Self.finding(of: flagged, by: check.id, input, tasks)
        }
        for problem in report.copyProblems {
            let flagged = FlaggedRows(
                joining: try problem.checks.map { try FlaggedRows(of: $0, in: folder, about: input) },
                in: problem.splits.compactMap { name in input.splits.firstIndex { $0.name == name } })
            guard !flagged.lines.isEmpty else { continue }
            let rows = Self.finding(of: flagged, by: problem.checks[0], input, tasks)
            copies.append(Copies(problem: problem.id, splits: problem.splits, rows: rows))
        }
    }

    package func write(to path: String) throws {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        try AtomicFile.write(Array(encoder.encode(self)), to: path)
    }

    private static func finding(of flagged: FlaggedRows, by check: String, _ input: Dataset, _ tasks: [[TaskID]]?)
        -> Finding
    {
        func count(by key: (FlaggedRows.Line) -> String?) -> [String: Int] {
            var rows: [String: Set<FlaggedRows.Address>] = [:]
            for line in flagged.lines { if let key = key(line) { rows[key, default: []].insert(line.address) } }
            return rows.mapValues(\.count)
        }
        return Finding(
            rows: flagged.rows().count, splits: count { input.splits[$0.address.split].name },
            kinds: count(by: \.kind), columns: count(by: \.column), surplus: flagged.rows(where: \.isSurplus).count,
            examples: examples(of: flagged, input, tasks),
            tasks: tasks.map { Self.tasks(of: flagged, by: check, input, $0) })
    }

    private static func tasks(of flagged: FlaggedRows, by check: String, _ input: Dataset, _ tasks: [[TaskID]]) -> Tasks
    {
        func ids(_ rows: some Sequence<FlaggedRows.Address>) -> [TaskID] { rows.map { tasks[$0.split][$0.row] } }
        let groups = flagged.groups.filter { $0.count > 1 }
        let disputed = groups.filter { recordingChecks.contains(check) && Set($0.map(input.answer)).count > 1 }
        return Tasks(
            all: ids(flagged.rows()), surplus: ids(flagged.rows(where: \.isSurplus)),
            doubted: labelChecks.contains(check) ? ids(flagged.rows()) : ids(disputed.joined()).distinct,
            sets: groups.map { ids($0) })
    }

    private static func examples(of flagged: FlaggedRows, _ input: Dataset, _ tasks: [[TaskID]]?) -> [[Example]] {
        let groups = flagged.groups.prefix(maxExampleRows).map { group in
            // Show what the finding is about, which is that the rows differ in their splits or labels.
            var seen: Set<[String?]> = []
            let varied = group.filter { seen.insert([String($0.split), input.answer(at: $0)]).inserted }
            return Array((varied + group).distinct.prefix(maxRowsPerExample))
        }
        let single = flagged.rows { $0.group == nil }.prefix(maxExampleRows).map { [$0] }
        var room = maxExampleRows
        return (groups + single).prefix { rows in
            room -= rows.count
            return room >= 0
        }.map { rows in
            rows.map { address in
                let split = input.splits[address.split]
                let row = address.row
                let text = input.roles.textIsAnswer ? nil : input.inputText(at: address)
                let line = flagged.lines.first { $0.address == address }
                // A flagged label is shown as the file spells it, not as it was merged with others.
                let cell = line?.column.flatMap { $0 == input.roles.label?.column ? split.original($0) : nil }
                let label = (line?.kind == "variant" ? cell?.text(row) : nil) ?? input.answer(at: address)
                return Example(
                    split: split.name, file: split.file(row) ?? split.path, row: split.fileRow(row),
                    task: tasks?[address.split][row], isRecording: split.recordings?[row] != nil,
                    text: text.map(shortened), label: label.map(shortened),
                    suggestedLabel: line?.suggestedLabel)
            }
        }
    }

    private static func firstValues(of report: Report, _ input: Dataset) -> [String: [String]] {
        guard let split = input.splits.first else { return [:] }
        var values: [String: [String]] = [:]
        for name in report.inputs.first?.columns ?? [] {
            guard let column = split.original(name) else { continue }
            let texts: [String] = (0..<min(split.rowCount, maxExampleRows)).compactMap { column.text($0) }
            values[name] = texts.filter { !$0.isEmpty }.distinct.prefix(maxFirstValues).map(shortened)
        }
        return values
    }

    private static func shortened(_ text: String) -> String {
        text.dropFirst(maxTextLength).isEmpty ? text : text.prefix(maxTextLength) + "…"
    }
}
