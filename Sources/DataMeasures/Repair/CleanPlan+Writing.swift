public import DatasetReader
internal import DurableFiles
internal import Foundation
internal import QuorumCore
internal import TableIO

extension CleanPlan {
    /// Atomically creates a folder with the cleaned splits and `changes.csv`, which explains each dropped or moved row.
    ///
    /// CSV and TSV input is written as CSV, and everything else as Parquet, with the types that came in. The records
    /// of CSV files are copied as they are. Recordings and pictures are not copied; their paths become relative to the new folder.
    ///
    /// - Parameter folder: A folder that is empty or does not exist.
    public func write(_ input: Dataset, to folder: String) throws(DatasetError) {
        _ = try write(input, to: folder, inInputFormat: false)
    }

    /// - Parameters:
    ///   - inInputFormat: Whether to write JSON, TSV and CoNLL input as such.
    ///   - withCard: Whether to add a README.md if `load_dataset` needs one.
    /// - Returns: Notes on what could not be written as it came in.
    package func write(_ input: Dataset, to folder: String, inInputFormat: Bool, withCard: Bool = true)
        throws(DatasetError) -> [String]
    {
        let own = CleanFormat(of: input, byContent: true)
        let isNamedDelimited = CleanFormat(of: input, byContent: false)?.isDelimited == true
        let format = inInputFormat ? own ?? .parquet : isNamedDelimited ? .csv : .parquet
        var notes: Set<String> = []
        if let own, own != format {
            let loss = own == .conll ? ", with only its tokens and tags" : ""
            notes = [
                "\(own.title) was converted to \(format.title)\(loss); \(option: .cleanFormat, "input") keeps the records as they are"
            ]
        } else if own == nil, inInputFormat || input.splits.contains(where: TypedColumns.lacksTypes) {
            notes = ["the input's format cannot be written, so this is Parquet"]
        }
        let movesRows = rows.indices.contains { output in rows[output].contains { $0.split != output } }
        if let column = input.roles.split?.column, movesRows {
            notes.insert("the rows that were moved keep their old value of '\(column)'; go by the files instead")
        }
        if let name = splits.first(where: { !SplitName.isFileName($0) }) {
            throw DatasetError("bad_split", folder, "split '\(name)' is not a valid file name; rename it")
        }
        do {
            let staged = try StagedFolder(for: folder)
            let card = try writeSplits(input, from: own, as: format, in: staged, notes: &notes)
            if withCard, let text = card.text {
                try Data(text.utf8).write(to: URL(filePath: staged.path + "/README.md"))
            }
            try CSVFile.write(ChangeLog.table(of: self, input), to: "\(staged.path)/changes.csv")
            try staged.publish()
            return notes.sorted()
        } catch let error as FileError {
            throw DatasetError(error)
        } catch let error as TableError {
            throw DatasetError(error.code.rawValue, error.path, error.reason, isDiskFull: error.isDiskFull)
        } catch let error as DatasetError {
            throw error
        } catch {
            throw DatasetError(
                "unwritable", folder, "cannot be written: \(error)", isDiskFull: SystemError.isDiskFull(error))
        }
    }

    /// Copies the records if the format stays, and otherwise writes the rows from their cells.
    private func writeSplits(
        _ input: Dataset, from own: CleanFormat?, as format: CleanFormat, in staged: borrowing StagedFolder,
        notes: inout Set<String>
    ) throws -> CleanCard {
        var card = CleanCard(splits: splits, format: format)
        let folder = staged.path
        var whole = input.withRelativeMediaPaths(from: staged.destination).splits.map(\.withVectorsInTable)
        // A file of one column has no separator.
        let keepsSemicolons =
            format == .csv && whole.allSatisfy { $0.table.separator == UInt8(ascii: ";") && $0.columnNames.count > 1 }
        let rewriting = keepsSemicolons ? [] : Self.useDecimalPoints(in: &whole)
        notes.formUnion(rewriting)
        let keepsTextFormat = own == format && format != .parquet && rewriting.isEmpty
        let copies = keepsTextFormat || own == .jsonl ? try copies(input, relocated: whole) : nil
        if keepsTextFormat, let copies {
            for (name, content) in zip(splits, copies) {
                try Data(content).write(to: URL(filePath: "\(folder)/\(name).\(format.rawValue)"))
            }
            if CleanFormat(of: input, byContent: false) == nil,
                input.splits[0].files[0].records?.dialect?.separator == DelimitedDialect.noSeparator
            {
                notes.insert("the files are named .csv, but each line is one cell, as it was; read them as text")
            }
            card.describe(input.splits.compactMap { $0.files[0].records })
            return card
        }
        if keepsTextFormat {
            notes.insert(
                "the records could not be copied as they are, so what was read is written anew as a flat UTF-8 table")
        }
        if format == .parquet { whole = TypedColumns.applied(to: whole) }
        if keepsSemicolons {
            card.options = ["sep: ';'"]
        } else {
            notes.formUnion(Self.notesOnRemainingCommas(in: whole))
        }
        for (output, name) in splits.enumerated() {
            if let sources = try sources(input, output) {
                try RowCopy.write(sources, to: "\(folder)/\(name).parquet")
                continue
            }
            let table = table(whole, contributors(input, output), output)
            notes.formUnion(try format.write(table, to: "\(folder)/\(name)", csvSeparator: keepsSemicolons ? ";" : ","))
            if let copies { notes.formUnion(Self.conversionNotes(table, from: copies[output])) }
        }
        return card
    }

    /// Rewrites the decimal commas of delimited files if a number could be misread, and returns a note that names the
    /// columns. They are all rewritten, because one that kept its commas would change how the others are read.
    private static func useDecimalPoints(in splits: inout [Dataset.Split]) -> [String] {
        let found = splits.map { $0.table.separator == nil ? nil : DecimalCommas(in: $0) }
        guard found.contains(where: { $0?.areAmbiguous == true }) else { return [] }
        var names: Set<String> = []
        for (index, commas) in found.enumerated() {
            for column in commas?.withDecimalPoints ?? [] {
                names.insert(column.name)
                splits[index] = splits[index].rewriting(column)
            }
        }
        let listed = names.sorted().map { "'\($0)'" }.joined(separator: ", ")
        return ["the numbers in \(listed) are written with decimal points, because a comma could be read as thousands"]
    }

    /// Commas remain in a column that is mostly text, and in a split whose files have different separators.
    private static func notesOnRemainingCommas(in splits: [Dataset.Split]) -> [String] {
        splits.flatMap { split -> [String] in
            let hasCSVFile = split.files.contains { $0.path.lowercased().contains(".csv") }
            let mayHaveSemicolons = split.table.separator.map { $0 == UInt8(ascii: ";") } ?? hasCSVFile
            guard mayHaveSemicolons else { return [] }
            return DecimalCommas.ambiguousColumns(in: split).map { name in
                "numbers such as 1,234 in '\(name)' of \(split.name) keep their commas, which may be read as "
                    + "thousands; if they are decimals, write them with points"
            }
        }
    }

    /// Notes on the plain columns whose JSON values the table holds as another type.
    private static func conversionNotes(_ table: Table, from lines: [UInt8]) -> [String] {
        NestedType.mixedMembers(of: lines).compactMap { table[$0] }.filter { !$0.isNested }.map { column in
            "no Parquet type holds all values of '\(column.name)', so they are stored as "
                + "\(column.isUTF8 ? "text" : "floats"); \(option: .cleanFormat, "input") keeps JSON files as they are"
        }
    }

    /// The source files and rows of an output split, or nil if the rows cannot be copied verbatim.
    private func sources(_ input: Dataset, _ output: Int) throws(TableError) -> [RowCopy.Source]? {
        guard input.mediaPathColumn == nil else { return nil }
        var sources: [RowCopy.Source] = []
        for split in contributors(input, output) {
            let part = input.splits[split]
            let files = part.files.count > 1 ? part.files.map(\.path) : [part.path].compactMap { $0 }
            guard !files.isEmpty else { return nil }
            var rows: [String: [Int]] = [:]
            for row in self.rows[output] where row.split == split {
                rows[part.file(row.row) ?? files[0], default: []].append(part.fileRow(row.row))
            }
            sources += files.map { RowCopy.Source(path: $0, rows: rows[$0] ?? []) }
        }
        return try RowCopy.haveSameSchema(sources.map(\.path)) ? sources : nil
    }

    /// The content of each output split, or nil if some record cannot be copied verbatim.
    private func copies(_ input: Dataset, relocated: [Dataset.Split]) throws -> [[UInt8]]? {
        guard let copy = try RecordCopy(input, relocated: relocated) else { return nil }
        let contents = splits.indices.compactMap { copy.content(of: rows[$0], home: input.splits.count > 1 ? $0 : 0) }
        return contents.count == splits.count ? contents : nil
    }

    /// The input splits that supply rows to an output split. The split of the same name comes first, which preserves
    /// its column order.
    private func contributors(_ input: Dataset, _ output: Int) -> [Int] {
        let from = Set(rows[output].map(\.split))
        guard input.splits.count > 1 else { return [0] }
        return [output] + input.splits.indices.filter { $0 != output && from.contains($0) }
    }

    /// Builds an output split with the union of its contributors' columns, filling gaps with nulls.
    private func table(_ whole: [Dataset.Split], _ contributors: [Int], _ output: Int) -> Table {
        let rowsBySplit = whole.indices.map { split in rows[output].filter { $0.split == split }.map(\.row) }
        var seen: Set<String> = []
        let names = contributors.flatMap { whole[$0].columnNames }
            .filter { seen.insert($0).inserted }
        return Table(
            columns: names.map { name in
                Column.joined(
                    whole.indices.map { split in
                        whole[split].original(name)?.rows(rowsBySplit[split])
                            ?? Column(nulls: rowsBySplit[split].count, name: name)
                    })
            })
    }
}
