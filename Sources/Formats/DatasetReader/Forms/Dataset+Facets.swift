package import QuorumCore
internal import TableIO

extension Dataset {
    /// A form's tasks as a dataset with one label, or one recording, in each row.
    package struct Facet {
        package let dataset: Dataset
        /// For each of its splits, the form's split and the row there of each of its rows.
        package let origins: [(split: Int, rows: [Int])]
    }

    /// All tasks, with one question as what a model should give.
    package func asking(_ question: QuestionSettings) -> Dataset { asking(question, in: splits) }

    /// A row for each label of the question, or nil if it has none.
    ///
    /// - Parameter isWhole: Whether a task's answer is one label, even if it has parts or elements.
    package func facet(asking question: QuestionSettings, isWhole: Bool = false) -> Facet? {
        let (parts, origins) = expanding { split -> [[String]] in
            let column = split.table[question.name]
            return (0..<split.rowCount).map { row -> [String] in
                guard let cell = column?.text(row), !cell.isEmpty else { return [] }
                if isWhole { return [cell] }
                if question.labelsParts {
                    let parts = (JSONTree(cell)?.elements ?? []).flatMap { $0.elements ?? [$0] }
                    return parts.compactMap { $0["label"]?.text }
                }
                guard question.each != nil else { return [cell] }
                return (JSONTree(cell)?.elements ?? []).filter { $0 != .null }.map { $0.text ?? $0.json }
            }
        } into: { split, labels in
            let numbers = question.scale == nil ? [] : labels.compactMap { Int64($0) }
            return split.rewriting(
                Column(
                    name: question.name,
                    storage: numbers.count == labels.count ? .int64(numbers) : .utf8(UTF8Column(labels))))
        }
        return parts.isEmpty ? nil : Facet(dataset: asking(question, in: parts), origins: origins)
    }

    /// A row for each recording of any field, or nil unless there are others than the main one.
    package var recordingFacet: Facet? {
        let fields = roles.schema.input.filter { $0.reading == .recordings && $0.hasContent }
        guard !fields.isEmpty else { return nil }
        let (parts, origins) = expanding { split -> [[Recording]] in
            let columns = fields.compactMap { PictureColumn($0, of: split) }
            return (0..<split.rowCount).map { row -> [Recording] in
                let others = columns.flatMap { $0.sources(row: row) }.map(\.recording)
                return ([split.recordings?[row]] + others).compactMap { $0 }
            }
        } into: { split, recordings in
            split.with(recordings: recordings)
        }
        return Facet(dataset: Dataset(splits: parts, roles: roles, bookkeeping: bookkeeping), origins: origins)
    }

    private func asking(_ question: QuestionSettings, in splits: [Split]) -> Dataset {
        let (name, isText) = (question.name, question.kind.answerShape == .text)
        var roles = roles
        roles.target = [name]
        roles.schema.metadata.remove(name)
        if question.kind == .transcription, question.each == nil, question.on == form?.fields[0].name,
            form?.medium == .audio
        {
            roles = ColumnRoles(text: ColumnRoles.Role(name), id: roles.id, groups: roles.groups, textIsAnswer: true)
            roles.schema = ExampleSchema(.recording)
        } else if !isText {
            roles.label = ColumnRoles.Role(name)
        }
        var votes = votesByQuestion[name].map {
            Votes(table: $0, origin: "the version's votes on \(name)", areTranscripts: isText)
        }
        votes?.question = question
        votes?.contestedShare = contestedShare
        return Dataset(
            splits: splits, votes: votes, roles: roles, source: source, recordingsNote: recordingsNote,
            comparisonNote: comparisonNote, bookkeeping: bookkeeping.subtracting([name]))
    }

    /// Repeats each row once for each of its values, and drops the splits that are left empty.
    private func expanding<Value>(
        _ valuesByRow: (Split) -> [[Value]], into store: (Split, [Value]) -> Split
    ) -> (splits: [Split], origins: [(split: Int, rows: [Int])]) {
        var result: (splits: [Split], origins: [(split: Int, rows: [Int])]) = ([], [])
        for (index, split) in splits.enumerated() {
            let values = valuesByRow(split)
            let rows = values.indices.flatMap { repeatElement($0, count: values[$0].count) }
            guard !rows.isEmpty else { continue }
            let taken = rows.elementsEqual(values.indices) ? split : split.taking(rows, name: split.name)
            result.splits.append(store(taken, Array(values.joined())))
            result.origins.append((index, rows))
        }
        return result
    }
}

extension QuestionSettings {
    /// Whether an answer is a list of parts, each with one of the labels.
    package var labelsParts: Bool { hasLabels && !kind.isChoice }
}

extension PictureSource {
    fileprivate var recording: Recording? {
        switch self {
        case .bytes(let bytes): .bytes(bytes)
        case .file(let path): .file(path)
        case .elsewhere: nil
        }
    }
}
