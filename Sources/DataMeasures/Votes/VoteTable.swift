package import Consensus
internal import CoreAlgorithms
package import DatasetReader
internal import QuorumCore
internal import TableIO

/// Votes read from a file with one row per vote and the columns `task`, `worker` and `label`.
package struct VoteTable: Sendable {
    package let path: String
    /// The effective votes. If a worker voted on a task more than once, the last vote counts.
    package let coded: CodedVotes
    let tasks: ValueCodes
    let workers: ValueCodes
    let labels: ValueCodes
    let sourceColumns: VoteColumns.Names
    /// nil for labels and transcripts.
    package let structure: VoteStructure?
    let rule: (any StructureRule)?

    /// Notes on how the file was interpreted, such as merged labels. Each is a sentence without a full stop.
    package let notes: [String]

    /// Reads votes from a table in any supported format.
    ///
    /// An empty string is a valid label. Rows with a missing label are skipped, or rejected if `exactLabels` is set.
    /// Codes follow the byte order of the names, so row order matters only for repeated votes.
    ///
    /// - Parameters:
    ///   - columns: The columns chosen by the user. The others are detected by name.
    ///   - options: Set `exactLabels` for transcripts, which are normalised separately.
    ///   - detectsLists: Whether lists get the structure that they seem to have, if none is given.
    ///   - ranks: If given, a table with a row for each option is read as rankings.
    package init(
        reading path: String, columns chosen: VoteColumns.Names = VoteColumns.Names(),
        options: ReadingOptions = ReadingOptions(), structure: VoteStructure? = nil,
        detectsLists: Bool = false, ranks: RankColumns? = nil
    ) throws(DatasetError) {
        let source = try DatasetFiles.read(path, options: options)
        var chosen = chosen
        // The label is a placeholder, since only the task and the worker are looked for.
        let keys =
            VoteColumns(source, .init(task: chosen.task, worker: chosen.worker, label: ""), areVotes: true)
            .map { [$0.task, $0.worker] } ?? []
        let ranked = keys.isEmpty ? nil : try ranks?.find(in: source, keys: keys, path: path)
        chosen.label = ranked?.rank ?? chosen.label
        guard let found = DetectedVotes(source, chosen, areVotes: true, areRankings: structure == .rankings) else {
            throw Self.missingColumnsError(source, chosen, path: path)
        }
        guard found.table.rowCount > 0 else {
            if let other = DetectedVotes(source, chosen, areVotes: true, areRankings: true), other.table.rowCount > 0 {
                throw DatasetError(
                    "empty", path, "its answers are rankings; combine them with \(option: .method, "copeland")")
            }
            throw DatasetError(
                "empty", path,
                found.openChoice ?? (["the file has no usable answers"] + found.notes).joined(separator: "; "))
        }
        var columns = RequiredColumns(table: found.table, path: path, fileRows: found.sourceRows)
        self.path = path
        var notes = source.notes.map(\.message) + found.notes
        let names = found.columns
        var sourceColumns = found.sourceColumns
        if let (option, rank) = ranked {
            columns = try RankColumns.joining(columns, keys: keys, option: option, rank: rank)
            sourceColumns.label = nil
            notes.append("read as rankings of '\(option)', with the lowest '\(rank)' as the best")
        }
        self.sourceColumns = sourceColumns
        var structure = ranked == nil ? structure : .rankings
        var voteColumns = [
            try columns.require(names.task).withWholeNumbers, try columns.require(names.worker).withWholeNumbers,
        ]
        // A missing transcript could mean silence or no answer, so the user has to decide.
        var answers = try columns.require(names.label, mayBeEmpty: true, mayBeMissing: !options.exactLabels)
        let detected = structure == nil ? VoteStructure(detectedIn: answers, tasks: voteColumns[0]) : nil
        if let detected, detected != .rankings {
            structure = detectsLists ? detected : nil
            notes.append(
                detectsLists
                    ? "read as \(detected.description), whose parts are voted on; \(option: .kind) chooses another "
                        + "reading"
                    : "answers were compared as a whole; the method majority votes on each part of a list")
        } else if structure == nil, detectsLists, VoteStructure.areBracketedClasses(answers) {
            notes.append(
                "the answers in brackets were read as the names of classes; \(option: .kind, "multilabel") reads "
                    + "them as lists")
        }
        if structure ?? detected == .answers(.relations) {
            try Self.requireSameEnds(in: source, task: names.task, path: path)
        }
        if !options.exactLabels, structure == nil {
            let read = found.labels()
            answers = read.column
            notes += read.notes
        }
        if answers.validity.contains(false) {
            let rows = (0..<answers.count).filter { !answers.isNull($0) }
            notes.append(
                "\(Wording.count(answers.count - rows.count, "row")) without an answer left out; "
                    + "in a CSV \"\" is an empty answer")
            voteColumns = voteColumns.map { $0.rows(rows) }
            answers = answers.rows(rows)
        }
        self.structure = structure
        rule = structure?.rule(for: answers)
        if let rule {
            let read = try rule.canonical(answers, path: path, isExact: options.exactLabels) {
                "the vote of '\(voteColumns[1].text($0) ?? "")' on task '\(voteColumns[0].text($0) ?? "")'"
            }
            answers = read.column
            notes += read.notes
        } else if detected == .rankings || ColumnName.snakeCased(names.label) == "ranking" {
            notes.append(
                "answers were compared as a whole; \(option: .method, "copeland") combines rankings pair by pair")
        }
        voteColumns.append(answers)
        self.notes = notes
        let answeredColumns = voteColumns
        let codes = parallelMap(voteColumns.count, threads: voteColumns.count) {
            ValueCodes([answeredColumns[$0]]).ordered()
        }
        tasks = codes[0]
        workers = codes[1]
        labels = codes[2]
        coded = CodedVotes(items: tasks.codes[0], workers: workers.codes[0], labels: labels.codes[0])
    }

    /// Relations name their ends by position, so the votes on a task must list the same spans or segments.
    private static func requireSameEnds(in table: Table, task: String, path: String) throws(DatasetError) {
        guard let tasks = table[task] else { return }
        for column in table.columns {
            guard case .answers(let kind)? = VoteStructure(detectedIn: column, tasks: tasks),
                kind == .span || kind == .segments
            else { continue }
            var ends: [String: [JSONTree]] = [:]
            for row in 0..<table.rowCount {
                guard let task = tasks.text(row), let own = column.text(row).flatMap(QuestionRule.list),
                    ends.updateValue(own, forKey: task) ?? own != own
                else { continue }
                throw DatasetError(
                    "malformed", path,
                    "the votes on task '\(task)' list different '\(column.name)', so their relations cannot be "
                        + "compared by position; import the file into a project that asks for both")
            }
        }
    }

    private static func missingColumnsError(
        _ table: Table, _ chosen: VoteColumns.Names, path: String
    ) -> DatasetError {
        let names = table.columns.map { "'\($0.name)'" }.joined(separator: ", ")
        for name in [chosen.task, chosen.worker, chosen.label].compactMap({ $0 }) where table[name] == nil {
            return DatasetError(
                "unknown_column", path, "there is no column '\(name, as: .subject)'; the columns are \(names)")
        }
        return DatasetError(
            "unknown_column", path,
            "cannot find the task, worker and label columns among \(names); add \(option: .task, "COLUMN") "
                + "\(option: .worker, "COLUMN") \(option: .label, "COLUMN"), or pass \(option: .worker) a "
                + "comma-separated list with one column per worker"
        )
    }

    package func task(_ code: Int) -> String { tasks.value(Int32(code)) }
    package func worker(_ code: Int32) -> String { workers.value(code) }
    package func label(_ code: Int32) -> String { labels.value(code) }

    /// All labels by code.
    package var answers: [String] { (0..<Int32(labels.count)).map { labels.value($0) } }

    /// The normalised transcript of each label, by code.
    func keys(_ normalisation: TextNormalisation) -> [String] {
        answers.map { AnswerKey.key(for: $0, kind: .transcription, normalisation: normalisation) }
    }

    /// Re-encodes the votes so that transcripts with the same normalised form share a code.
    func matched(_ normalisation: TextNormalisation) -> (votes: CodedVotes, texts: [String]) {
        var codes: [String: Int32] = [:]
        var texts: [String] = []
        let matched = keys(normalisation).map { key in
            if let code = codes[key] { return code }
            let code = Int32(texts.count)
            codes[key] = code
            texts.append(key)
            return code
        }
        let votes = CodedVotes(
            items: tasks.codes[0], workers: workers.codes[0], labels: labels.codes[0].map { matched[Int($0)] })
        return (votes, texts)
    }

    /// The agreement on the answers as they are.
    var agreement: QuestionAgreement {
        rule?.agreement(coded, answers: answers)
            ?? QuestionAgreement(coded, keys: answers, metric: .init(ofColumn: sourceColumns.label ?? "", answers))
    }

    /// The numeric value of each label, or nil unless all labels are numbers.
    var numericValues: [Double]? {
        var values: [Double] = []
        for code in 0..<Int32(labels.count) {
            guard let value = Double(labels.value(code)), value.isFinite else { return nil }
            values.append(value)
        }
        return values
    }
}
