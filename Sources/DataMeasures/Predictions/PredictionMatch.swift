internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The prediction for each row of some splits.
struct PredictionMatch {
    /// What the rows were matched by.
    let method: String
    /// For the rows of one split after another; nil where the prediction is missing.
    var answers: [String?] = []
    /// The rows of the file that are about no row of the dataset.
    var surplus: [Int] = []
    /// The number of predictions for other splits.
    var elsewhere = 0
    /// The `surplus` rows that are about further examples, without those that only repeat an ID.
    var unknown: [Int] = []
    /// The row of the file that each answer is from. It is empty if answers were joined from several rows.
    var lines: [Int?] = []

    var missing: Int { answers.count { $0 == nil } }

    func line(of row: Int) -> Int? { lines.isEmpty ? nil : lines[row] }
}

extension PredictionMatch {
    /// The names of the columns that identify a row, in the dataset and in the file.
    private typealias Key = [(data: String, file: String)]

    /// Uses the first key that matches any row. Order counts only if the two have no key in common.
    ///
    /// - Parameter areTexts: Whether the answers are transcripts, whose chunks can be joined.
    init(_ file: PredictionTable, _ data: Dataset, splits: [Int], areTexts: Bool) throws {
        let keys = Self.keys(file, data, table: data.splits[splits[0]].table, areTexts: areTexts)
        for key in keys {
            let match = try Self.matching(by: key, file, data, splits: splits)
            guard match.missing < match.answers.count else { continue }
            self = match
            return
        }
        let byRecording = try Self.matchingRecordings(file, data, splits: splits, joinsChunks: areTexts)
        if let match = byRecording, match.missing < match.answers.count {
            self = match
            return
        }
        let names = splits.map { data.splits[$0].name }.joined(separator: ", ")
        if let tried = keys.first.map(Self.name) ?? byRecording?.method {
            throw DatasetError(
                "unmatched", file.path,
                "no prediction matches a row of \(names) by \(tried); check that they are for it")
        }
        let count = splits.reduce(0) { $0 + data.splits[$1].rowCount }
        guard count == file.table.rowCount else {
            throw DatasetError(
                "unmatched", file.path,
                "it has \(Wording.count(file.table.rowCount)) prediction\(plural: file.table.rowCount) for "
                    + "\(Wording.count(count)) row\(plural: count) of \(names); give one for each row in order, or a "
                    + "column 'id' in both")
        }
        if splits.count == 1 { try Self.requireSameOrder(file, data.splits[splits[0]].table) }
        // Splits that come from one file may alternate in it.
        let positions = splits.flatMap { data.splits[$0].fileRows ?? [] }
        let order = positions.sorted().elementsEqual(0..<count) ? positions : Array(0..<count)
        self = PredictionMatch(method: "order", answers: order.map(file.answer), lines: order)
    }

    /// Refuses a file with a column that lists the data's IDs or row numbers in another order.
    private static func requireSameOrder(_ file: PredictionTable, _ table: Table) throws {
        let orders =
            table.columns.filter { if case .binary = $0.storage { false } else { true } }.map(cells) + [
                (0..<table.rowCount).map { "\($0)" }
            ]
        for column in file.table.columns where column.name != file.answers.name {
            let own = cells(of: column)
            let distinct = Set(own)
            guard distinct.count == own.count, !orders.contains(own), orders.contains(where: { Set($0) == distinct })
            else { continue }
            throw DatasetError(
                "unmatched", file.path,
                "by the column '\(column.name)', its rows are in another order than the data; sort them, or give both a "
                    + "column 'id'")
        }
    }

    private static func cells(of column: Column) -> [String] { (0..<column.count).map { column.text($0) ?? "" } }

    private static func name(of key: Key) -> String { key.map { "'\($0.data)'" }.joined(separator: " and ") }

    private static func keys(_ file: PredictionTable, _ data: Dataset, table: Table, areTexts: Bool) -> [Key] {
        func shared(_ names: [String?]) -> Key {
            Set(names.compactMap { $0 }).sorted()
                .filter { table[$0] != nil }.compactMap { name in file.key(name).map { (name, $0) } }
        }
        let roles = data.roles
        var keys = [shared([roles.id?.column]), shared(["id"])]
        if let id = roles.id?.column, let own = file.key("id") { keys.append([(id, own)]) }
        // IDs often start anew in each split, so the input must agree too.
        if !areTexts { keys = keys.filter { !$0.isEmpty }.map { $0 + shared([roles.text?.column]) } }
        if !shared([roles.audio?.column]).isEmpty { keys.append(shared([roles.audio?.column, "offset"])) }
        let place = shared(["source", "start", "end"])
        if place.count == 3 { keys.append(place) }
        let input = shared(roles.schema.input.map(\.source) + [roles.text?.column, "a", "b"])
        if !areTexts, let text = roles.text?.column {
            // `quorum predict` calls every input `text`.
            keys.append(input.isEmpty && file.table["text"] != nil ? [(text, "text")] : input)
            let texts = Set(table[text].map(cells) ?? [])
            keys += file.table.columns.filter { Set(cells(of: $0)) == texts }.map { [(text, $0.name)] }
        } else {
            keys.append(input)
        }
        return keys.filter { !$0.isEmpty }
    }

    /// The rows with each value of a key. A whole number equals its text, however it is stored.
    private static func rows(by columns: [Column?], count: Int, from start: Int = 0) -> [[String]: [Int]] {
        Dictionary(grouping: start..<start + count) { row in
            columns.map { column in
                let text = column?.text(row - start) ?? ""
                return text.hasSuffix(".0") && Int(text.dropLast(2)) != nil ? String(text.dropLast(2)) : text
            }
        }
    }

    private static func matching(by key: Key, _ file: PredictionTable, _ data: Dataset, splits: [Int]) throws -> Self {
        var (wanted, others, count) = ([[String]: [Int]](), Set<[String]>(), 0)
        for (index, split) in data.splits.enumerated() {
            let found = rows(by: key.map { split.original($0.data) }, count: split.rowCount, from: count)
            if splits.contains(index) {
                wanted.merge(found, uniquingKeysWith: +)
                count += split.rowCount
            } else {
                others.formUnion(found.keys)
            }
        }
        var match = Self(method: name(of: key), answers: Array(repeating: nil, count: count))
        match.lines = Array(repeating: nil, count: count)
        let isID = key.contains { $0.data == data.roles.id?.column }
        // Rows with the same input can share or swap predictions. Rows with merely the same name cannot.
        let inputs =
            data.roles.schema.input.map(\.source) + [data.roles.text, data.roles.audio].compactMap { $0?.column }
        let isInput = key.contains { (inputs + ["a", "b"]).contains($0.data) }
        let offered = rows(by: key.map { file.table[$0.file] }, count: file.table.rowCount)
        for (value, lines) in offered.sorted(by: { $0.value[0] < $1.value[0] }) {
            guard let rows = wanted[value] else {
                if others.contains(value) {
                    match.elsewhere += lines.count
                } else {
                    match.surplus += lines
                    match.unknown += isID && !value.contains("") ? [lines[0]] : lines
                }
                continue
            }
            let answers = lines.map(file.answer)
            guard rows == lines || isInput && rows.count == lines.count || Set(answers).count == 1 else {
                throw DatasetError(
                    "ambiguous", file.path,
                    "\(lines.count) predictions that differ have the \(match.method) of row \(lines[0]), "
                        + "\"\(Excerpt.of(value.joined(separator: " ")))\"; keep one, and give each model its own file")
            }
            for (index, row) in rows.enumerated() where isInput || index < lines.count {
                match.answers[row] = answers[min(index, answers.count - 1)]
                match.lines[row] = lines[min(index, lines.count - 1)]
            }
            let spare = lines.dropFirst(rows.count)
            if others.contains(value) {
                match.elsewhere += spare.count
            } else {
                match.surplus += spare
                if isInput, !isID { match.unknown += spare }
            }
        }
        return match
    }
}
