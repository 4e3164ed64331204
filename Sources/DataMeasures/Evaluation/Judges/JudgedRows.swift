internal import DatasetReader
internal import QuorumCore
internal import Statistics
internal import TableIO

/// All rows that a corrected figure is about: those of the split, and those that only the judge's file has.
struct JudgedRows {
    struct Row {
        let splitRow: Int?
        let fileRow: Int?
        let verdict: Int?
        let label: Int?
        let isDrawn: Bool
    }

    let rows: [Row]
    let answers: AnswerList
    /// The value of each answer for the win rate, or nil unless people's labels choose between two options.
    let winValues: [Double]?
    private let file: PredictionTable
    private let split: EvaluatedRows

    private static let maxAnswers = 1000
    private static let options = [("a", "b"), ("model_a", "model_b"), ("left", "right"), ("first", "second")]
    private static let ties: Set = ["tie", "tie (bothbad)"]

    /// - Parameters:
    ///   - split: All rows of the split, with or without a label.
    ///   - answered: The rows of the split that people have answered, even if the answers gave no label.
    init(
        _ truth: TrueAnswers, split: EvaluatedRows, answered: Set<Int>, file: PredictionTable, match: PredictionMatch
    ) throws {
        let unknown = match.unknown.sorted()
        let labeled = Set(truth.rows)
        let labels = split.rows.map { labeled.contains($0) ? truth.column.text($0) : nil }
        let verdicts = match.answers + unknown.map(file.answer)
        let answers = AnswerList(
            labels: labels.lazy.compactMap(\.self), predictions: verdicts.lazy.compactMap(\.self), of: truth)
        let fileRows = split.rows.map(match.line) + unknown
        try Self.check(verdicts, in: answers, fileRows: fileRows, of: file, truth: truth)

        let usedKeys = Set(labels.compactMap(answers.index)).map { answers.keys[$0] }
        let sides = Self.options.first { Self.ties.union([$0.0, $0.1]).isSuperset(of: usedKeys) }
        let wins = sides.map { first, second in
            answers.keys.map { key -> Double? in
                key == first ? 1 : key == second ? 0 : Self.ties.contains(key) ? 0.5 : nil
            }
        }
        // If most rows without a label are missing from the data, the data is the sample, and all its rows were drawn.
        let isSplitDrawn = unknown.count > split.rows.count - labeled.count
        rows = verdicts.indices.map { index in
            let isInSplit = index < labels.count
            let verdict = answers.index(of: verdicts[index])
            return Row(
                splitRow: isInSplit ? index : nil, fileRow: fileRows[index],
                verdict: verdict.flatMap { wins != nil && wins?[$0] == nil ? nil : $0 },
                label: isInSplit ? answers.index(of: labels[index]) : nil,
                isDrawn: isInSplit && (isSplitDrawn || labeled.contains(index) || answered.contains(index)))
        }
        winValues = wins?.map { $0 ?? 0.5 }
        self.answers = answers
        self.file = file
        self.split = split
    }

    /// Returns each row's value in a column of the data or of the judge's file, or nil if some rows lack the column.
    func cells(_ name: String) -> [String?]? {
        let own = split.cells(name)
        if let own, own.count == rows.count { return own }
        guard let column = file.table[name] else { return nil }
        return rows.map { row in
            let cell = row.fileRow.map(column.text) ?? row.splitRow.flatMap { own?[$0] }
            return cell?.isEmpty == true ? nil : cell
        }
    }

    /// Returns the first of the columns whose groups may have been drawn whole, and each row's group.
    ///
    /// If the sample has a row of every group, no group was left to chance, so rows count as drawn singly.
    func drawnGroups(among columns: [String]) -> (column: String, units: [Int])? {
        for column in columns {
            let all = cells(column)
            let own = split.cells(column)
            let groups = all ?? rows.map { $0.splitRow.flatMap { own?[$0] } }
            let drawn = Set(zip(rows, groups).filter { $0.0.isDrawn }.compactMap(\.1))
            let isSampled = all == nil ? drawn.count > 1 : groups.contains { $0.map(drawn.contains) == false }
            if isSampled { return (column, Self.units(of: groups)) }
        }
        return nil
    }

    /// Numbers the groups. A row without a group is a group of its own.
    static func units(of groups: [String?]) -> [Int] {
        let firstRows = Dictionary(zip(groups, 0...)) { first, _ in first }
        return groups.indices.map { row in groups[row].flatMap { firstRows[$0] } ?? row }
    }

    /// Returns some of the rows as judged tasks.
    ///
    /// - Parameter extraAnswers: The number of further answers that nobody gave, which come last.
    func tasks(_ members: some Sequence<Int>, units: [Int]?, extraAnswers: Int) -> JudgedTasks {
        var verdicts = [Int](repeating: 0, count: answers.keys.count + extraAnswers)
        var unjudged = 0
        var drawn: [JudgedTasks.Drawn] = []
        for index in members {
            let row = rows[index]
            if row.isDrawn {
                drawn.append(JudgedTasks.Drawn(verdict: row.verdict, label: row.label, unit: units?[index] ?? index))
            } else if let verdict = row.verdict {
                verdicts[verdict] += 1
            } else {
                unjudged += 1
            }
        }
        return JudgedTasks(answers: verdicts.count, verdicts: verdicts, unjudged: unjudged, drawn: drawn)
    }

    private static func check(
        _ verdicts: [String?], in answers: AnswerList, fileRows: [Int?], of file: PredictionTable, truth: TrueAnswers
    ) throws(DatasetError) {
        for (index, verdict) in verdicts.enumerated() where answers.index(of: verdict) == nil {
            guard let verdict, !truth.value(in: verdict).isEmpty else { continue }
            throw DatasetError(
                "invalid", file.path,
                "the answer in its row \(fileRows[index] ?? index) is \"\(Excerpt.of(verdict))\"; give a number, or leave "
                    + "the cell empty")
        }
        guard answers.keys.count > maxAnswers else { return }
        throw DatasetError(
            "not_supported", file.path,
            "it and the data have \(Wording.count(answers.keys.count)) different answers, but \(option: .randomSample) "
                + "takes at most \(Wording.count(maxAnswers)); choose the column of verdicts with \(option: .prediction)"
        )
    }
}
