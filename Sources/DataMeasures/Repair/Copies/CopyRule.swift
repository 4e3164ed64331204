internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// Decides when cleaning may drop a row as a copy of another: only if the two are equal as their files store them.
///
/// The checks compare rows more loosely, because they look for suspects. This rule acts on no guess about a column's
/// role or type, except for the identifier. It ignores case and spaces only in columns of sentences.
struct CopyRule {
    /// The columns that are compared and that every split has.
    let columns: [String]
    /// The columns that are compared, but that only some splits have.
    let partialColumns: [String]
    /// The columns with the model's input, which relate rows even if other columns differ.
    private let inputColumns: [String]
    private let sentenceColumns: Set<String>
    private let stringColumns: Set<String>
    private let comparesIdentifier: Bool

    /// - Parameters:
    ///   - comparesIdentifier: Whether copies must have the same `ColumnRoles.recordIdentifier`.
    ///   - comparesOnlyText: Whether a text column that the user named stands for the whole input.
    /// - Throws: If the rows cannot be compared.
    init(_ data: PartitionedData, comparesIdentifier: Bool, comparesOnlyText: Bool) throws {
        let identifier = comparesIdentifier ? [data.roles.recordIdentifier!] : []
        let surveys = Self.surveys(data)
        let compared = Self.storedColumns(data, onlyText: comparesOnlyText)
        try Self.requireComparable(compared.filter(data.hasColumn), in: data)
        columns = (compared + identifier).distinct.filter(data.hasColumn)
        partialColumns = compared.filter { !data.hasColumn($0) }
        inputColumns = (data.inputEquality.map(data.comparedColumns) ?? []) + identifier
        sentenceColumns = Set(try surveys.get().filter(\.value.areSentences).keys)
        stringColumns = Set(try surveys.get().filter(\.value.areStrings).keys)
        self.comparesIdentifier = comparesIdentifier
    }

    /// Surveys every column that a rule for this dataset can compare.
    static func surveys(_ data: PartitionedData) -> Deferred<[String: ColumnSurvey]> {
        let names = Set(storedColumns(data, onlyText: false) + (data.inputEquality.map(data.comparedColumns) ?? []))
        return data.parts.reduce("clean.columns") { [rowCounts = data.splits.map(\.rowCount)] part in
            Dictionary(uniqueKeysWithValues: names.map { ($0, ColumnSurvey($0, in: part, rowCounts: rowCounts)) })
        }
    }

    // MARK: - Keys

    /// The key of each row's `columns`, by split.
    func keys(in part: MeasuredData) -> [[RowKey]] {
        let stored = columns.map { name in part.splits.map { $0.original(name)! } }
        var keys = keys(of: stored, named: columns, in: part)
        let folded = columns.indices.filter { sentenceColumns.contains(columns[$0]) }
        for split in part.splits.indices {
            // Folding spaces must not hide indentation, and the text of a JSON value must not hide its type.
            var marks = folded.isEmpty ? Array(repeating: 0, count: keys[split].count) : part.nuances()[split]
            for index in folded where !part.textColumns.contains(columns[index]) {
                MeasuredData.addIndentation(of: stored[index][split], to: &marks)
            }
            for (index, column) in stored.map({ $0[split] }).enumerated() {
                for (row, type) in column.storedTypes.enumerated() where type == .numberOrBoolean && !column.isNull(row)
                {
                    marks[row] = ByteHash.hash(word: UInt64(index), seed: marks[row])
                }
            }
            for row in marks.indices where marks[row] != 0 { keys[split][row] = keys[split][row].adding(marks[row]) }
        }
        return keys
    }

    /// A hash of each row's `partialColumns`, by split. It is 0 in a split that has none of them.
    func details(in part: MeasuredData) -> [[UInt64]] {
        part.splits.map { split in
            let names = partialColumns.filter { split.table[$0] != nil }
            let seed = Array(names.joined(separator: "\n").utf8).withUnsafeBytes { ByteHash.hash($0, seed: 0) }
            return hashes(of: names, in: split, seed: seed, threads: part.settings.threads)
        }
    }

    /// A hash of each row's sentences as they are written, by split. Copies that differ in it are counted apart.
    func spellings(in part: MeasuredData) -> [[UInt64]] {
        let names = columns.filter(sentenceColumns.contains)
        return part.splits.map { hashes(of: names, in: $0, seed: 0, threads: part.settings.threads) }
    }

    /// The key of each row's input, by split.
    ///
    /// Inputs are compared as they were read, so that `3` in one CSV file matches `3.0` in another. Columns that all
    /// files store as strings are compared as strings.
    func inputKeys(in part: MeasuredData) -> [[RowKey]] {
        let cells = inputColumns.map { name in
            stringColumns.contains(name) ? part.splits.map { $0.original(name)! } : part.columns(named: name)
        }
        return keys(of: cells, named: inputColumns, in: part)
    }

    /// - Parameter cells: For each of `names`, the column in every split.
    private func keys(of cells: [[Column]], named names: [String], in part: MeasuredData) -> [[RowKey]] {
        let compared = zip(names, cells).map { name, columns in
            ComparedColumn.unified(columns).map { sentenceColumns.contains(name) ? $0.normalised : $0 }
        }
        var keys = part.splits.enumerated().map { index, split in
            var keys = RowKey.of(compared.map { $0[index] }, rowCount: split.rowCount, threads: part.settings.threads)
            // Spreadsheets often end with blank rows, which are not duplicates.
            let read = names.map { split.table[$0]! }
            guard read.count > 1, read.allSatisfy({ $0.validity.contains(false) }) else { return keys }
            for row in keys.indices where read.allSatisfy({ $0.isNull(row) }) {
                keys[row] = RowKey(uniqueTo: part.address(index, row: row))
            }
            return keys
        }
        if comparesIdentifier { part.separateRowsWithoutIdentifier(in: &keys) }
        return keys
    }

    private func hashes(of names: [String], in split: Dataset.Split, seed: UInt64, threads: Int) -> [UInt64] {
        guard !names.isEmpty else { return Array(repeating: 0, count: split.rowCount) }
        let columns = names.flatMap { ComparedColumn.unified([split.original($0)!]) }
        return ComparedColumn.hashes(of: columns, rowCount: split.rowCount, seeds: [seed], threads: threads)
    }

    // MARK: - Columns

    /// All columns of any split, except for identifiers and the columns that the user has ruled out.
    private static func storedColumns(_ data: some MeasurementContext, onlyText: Bool) -> [String] {
        let roles = data.roles
        let all = data.outline.splits.flatMap(\.columnNames).distinct
        // Several people's answers to one item are no duplicates.
        if roles.rowsAreAnswers { return all }
        let outputs = roles.target + [roles.label, roles.time, roles.audio].compactMap { $0?.column }
        let text = roles.text.flatMap { $0.choice == .given ? [$0.column] : nil } ?? []
        // One list of inputs for many subsets says less about each than a dataset's own list does.
        let declared = roles.isInputDeclared && !roles.isOfSubset ? roles.input : onlyText ? text : []
        // A second identifier that is only known to be a code may be the input. `__key__` names a WebDataset sample.
        let identifiers =
            [roles.id, roles.split].compactMap { $0?.column } + ["__key__"]
            + roles.otherIDs.map(\.column).filter { !roles.codeColumns.contains($0) }
        let excluded = data.schema.metadata.subtracting(data.schema.guessedMetadata).union(identifiers)
        // The user can also name a field inside a column.
        let fields = (roles.input + text + outputs).filter { !all.contains($0) }
        let names = declared.isEmpty ? all.filter { !excluded.contains($0) } + fields : declared + outputs
        // An image or a recording is compared by its bytes, not by the path that names it.
        let media = data.schema.parts.filter { $0.reading == .pictures || $0.reading == .recordings }
        let paths = media.flatMap { part in
            [part.source] + (part.source.hasSuffix(".bytes") ? [part.source.dropLast("bytes".count) + "path"] : [])
        }
        let otherSources = Set(data.schema.parts.filter { !media.contains($0) }.map(\.source))
        return (names.filter { !paths.contains($0) || otherSources.contains($0) } + media.map(\.column)).distinct
    }

    private static func requireComparable(_ names: [String], in data: some MeasurementContext) throws(DatasetError) {
        let source = data.outline.splits[0].path ?? data.outline.splits[0].name
        guard !names.isEmpty, data.outline.comparisonNote == nil else {
            throw DatasetError("not_comparable", source, "cannot be cleaned: \(data.reasonForNoComparison)")
        }
        guard !data.roles.textIsAnswer || data.roles.audio != nil else {
            throw DatasetError(
                "not_comparable", source,
                "cannot be cleaned: texts are transcripts and the recordings are not among the columns, so equal rows "
                    + "may be different recordings; add a column with their paths or audio")
        }
    }
}

extension MeasurementContext {
    /// The loosest definition by which the checks compare whole rows.
    var rowEquality: RowEquality? { variants.contains(.normalised) ? .normalised : variants.first }

    /// The definition by which the checks compare only the inputs.
    var inputEquality: RowEquality? { variants.contains(.prompts) ? .prompts : inputVariants.last }
}
