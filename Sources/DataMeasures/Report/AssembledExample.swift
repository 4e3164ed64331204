internal import DatasetReader
internal import TableIO

/// The columns of the files that make up an example.
struct ExampleColumns: Hashable, Sendable {
    /// The features of a wider table are not listed.
    private static let maxListed = 12
    /// With more columns beside it, a text is one feature of a table.
    private static let maxBesideText = 3

    let input: [String]
    /// The target apart from the label.
    let target: [String]
    let label: String?
    /// The columns beside a text by which rows are compared too.
    let besideText: [String]
    private let all: Set<String>
    private let hasParts: Bool

    init(_ outline: DatasetOutline) {
        let roles = outline.roles
        let transcript = roles.textIsAnswer ? [roles.text?.column].compactMap(\.self) : []
        label = roles.label?.column
        (all, hasParts) = (Set(outline.splits[0].columnNames), roles.schema.hasParts)
        // Further texts, such as a justification, are only compared like the target.
        let parts = roles.schema.target.filter { $0.role != .other }
        target =
            ((parts.isEmpty ? roles.schema.target : parts).map(\.source) + roles.schema.targetColumns + transcript)
            .distinct
        let features = outline.comparedColumns.filter { [target, label] in $0 != label && !target.contains($0) }
        if hasParts || roles.schema.shape == .recording {
            input = hasParts ? roles.schema.input.map(\.source).distinct : [roles.audio?.column].compactMap(\.self)
            besideText = []
        } else if let text = roles.text, text.choice == .byName, roles.input.isEmpty,
            features.count <= 1 + Self.maxBesideText
        {
            (input, besideText) = ([text.column], features.filter { $0 != text.column })
        } else {
            let text = features.filter { $0 == roles.text?.column }
            (input, besideText) = ((text + features).distinct, [])
        }
    }

    /// Asks about the columns that got different roles in subsets with the same columns.
    static func questions(among subsets: [ExampleColumns]) -> [ReadingQuestion] {
        func partlyUsed(_ columns: (ExampleColumns) -> [String], in subsets: [ExampleColumns]) -> [String] {
            Dictionary(grouping: subsets, by: \.all).values.flatMap { alike in
                alike.flatMap(columns).filter { name in !alike.allSatisfy { columns($0).contains(name) } }
            }.distinct.sorted()
        }
        let kinds = subsets.distinct
        let targets = partlyUsed({ $0.target + [$0.label].compactMap(\.self) }, in: kinds)
        let inputs = partlyUsed(\.input, in: kinds.filter(\.hasParts)).filter { !targets.contains($0) }
        return [(inputs, false), (targets, true)].filter { !$0.0.isEmpty }.map(ReadingQuestion.aboutPartlyUsed)
    }

    /// The lines of a settings file that would declare these columns, as comments.
    var commentedLines: [String] {
        let lists = [
            ("input", input.count > Self.maxListed ? [] : input), ("target", target.filter { !input.contains($0) }),
            ("label", [label].compactMap(\.self)),
        ]
        return lists.filter { !$1.isEmpty }.map { "# " + SettingsDraft.line($0, $1) }
    }
}

/// The first training row as the checks see it, so that a reader can tell whether the columns got the right roles.
struct AssembledExample: Codable, Equatable, Sendable {
    struct Cell: Codable, Equatable, Sendable {
        /// `input` or `target`.
        let role: String
        let column: String
        /// A masked excerpt. A text is in quotation marks.
        let text: String
    }

    /// The numbers of cells that the line and the table show of each role.
    private static let maxCells = (line: 3, table: 8)

    /// Such as `train.csv`.
    let place: String
    let cells: [Cell]
    let unused: [String]

    /// Returns nil if the rows come from no files, or the report must quote none.
    init?(_ data: PartitionedData) throws {
        guard data.settings.exampleLimit > 0, !data.outline.account.sources.isEmpty else { return nil }
        let first = RowAddress(table: data.trainingSplit, ordinal: 0)
        guard data.splits[first.table].rowCount > 0 else { return nil }
        let found = try data.lookUp("example", [first]) { [outline = data.outline] part, table, _ in
            AssembledExample(firstRowOf: part.input[table: table], outline: outline)
        }
        guard let example = found[first] else { return nil }
        self = example
    }

    private init(firstRowOf split: Dataset.Split, outline: DatasetOutline) {
        let columns = ExampleColumns(outline)
        let schema = outline.roles.schema
        func cell(_ role: String, _ name: String, showing column: Column?) -> Cell? {
            guard let column else { return nil }
            if case .binary = column.storage { return Cell(role: role, column: name, text: "(bytes)") }
            guard let text = column.text(0), !text.isEmpty else {
                return Cell(role: role, column: name, text: "(empty)")
            }
            let quoted = Excerpt.quoted(Array(text.utf8.prefix(16 * Excerpt.limit)))
            let isWord = text.utf8.count < 40 && !text.contains(where: \.isWhitespace)
            return Cell(role: role, column: name, text: isWord ? String(quoted.dropFirst().dropLast()) : quoted)
        }
        func cells(_ role: String, _ names: [String], parts: [ExamplePart]) -> [Cell] {
            names.compactMap { name in
                // A chat is shown as its prompts or its replies, and not as JSON.
                let part = parts.first { $0.source == name && $0.role != .picture }
                return cell(role, name, showing: split.table[part?.column ?? name] ?? split.table[name])
            }
        }
        place = (split.file(0) ?? split.path).flatMap { $0.split(separator: "/").last.map(String.init) } ?? split.name
        self.cells =
            cells("input", columns.input, parts: schema.input)
            + cells("target", (columns.target + [columns.label].compactMap(\.self)).distinct, parts: schema.target)
        let used = Set(self.cells.map(\.column))
        unused = split.columnNames.filter { !used.contains($0) && !columns.besideText.contains($0) }
    }

    /// Such as `"The strap broke." → negative`.
    var line: String {
        ["input", "target"].compactMap { role -> String? in
            let own = cells.filter { $0.role == role }
            let shown = own.prefix(Self.maxCells.line).map { own.count == 1 ? $0.text : "\($0.column): \($0.text)" }
            let more = own.count > shown.count ? " and \(Wording.count(own.count - shown.count)) more" : ""
            return own.isEmpty ? nil : shown.joined(separator: ", ") + more
        }.joined(separator: " → ")
    }

    /// A row for each cell, with its role, column and text.
    var table: [[String]] {
        let rows = ["input", "target"].flatMap { role -> [[String]] in
            let own = cells.filter { $0.role == role }
            let shown = own.prefix(Self.maxCells.table).enumerated().map { [$0 == 0 ? role : "", $1.column, $1.text] }
            let more = own.count > shown.count ? [["", "and \(Wording.count(own.count - shown.count)) more", ""]] : []
            return own.isEmpty ? [[role, "none", ""]] : shown + more
        }
        return rows + (unused.isEmpty ? [] : [["unused", "", Wording.list(unused, limit: Self.maxCells.table)]])
    }

    var value: ReportValue {
        let table: FindingTable<Cell> = [
            .text("role") { $0.role }, .text("column") { $0.column }, .text("text") { $0.text },
        ]
        return ["file": .text(place), "cells": table.values(cells), "unused": .list(unused.map { .text($0) })]
    }
}
