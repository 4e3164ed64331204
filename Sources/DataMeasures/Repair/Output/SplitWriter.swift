internal import DatasetReader
internal import DurableFiles
internal import Foundation
internal import QuorumCore
internal import TableIO
internal import YAMLFiles

/// Writes the splits of a cleaned folder. It copies the records if it can, and otherwise writes rows from their cells.
struct SplitWriter {
    private let plan: CleanPlan
    private let input: Dataset
    private let format: CleanFormat
    private let folder: String
    /// Whether `load_dataset` must get the cells that were read.
    private let isForLoader: Bool
    /// The input splits with all their columns, and with the new paths of their media.
    private var whole: [Dataset.Split]
    /// Notes on what could not be written as it came in.
    private(set) var notes: Set<String> = []
    /// The arguments that `load_dataset` needs.
    private(set) var loaderOptions: [YAMLNode.Member] = []

    init(
        _ plan: CleanPlan, _ input: Dataset, as format: CleanFormat, in staged: borrowing StagedFolder,
        isForLoader: Bool
    ) {
        self.plan = plan
        self.input = input
        self.format = format
        self.isForLoader = isForLoader
        folder = staged.path
        whole = input.withRelativeMediaPaths(from: staged.destination).splits.map(\.withVectorsInTable)
    }

    /// - Parameter own: The format of the input.
    mutating func write(from own: CleanFormat?) throws {
        // A file of one column has no separator.
        let keepsSemicolons =
            format == .csv && whole.allSatisfy { $0.table.separator == UInt8(ascii: ";") && $0.columnNames.count > 1 }
        let rewriting = keepsSemicolons ? [] : Self.useDecimalPoints(in: &whole)
        notes.formUnion(rewriting)
        if own == format, format != .parquet, rewriting.isEmpty {
            guard let reason = try copyRecords() else { return }
            let form =
                keepsSemicolons
                ? "standard CSV with semicolons" : format.isDelimited ? "standard \(format.title)" : "a flat table"
            notes.insert("\(reason), so what was read is written anew as \(form) in UTF-8")
        }
        if format == .parquet { whole = TypedColumns.applied(to: whole) }
        if !keepsSemicolons { notes.formUnion(Self.notesOnRemainingCommas(in: whole)) }
        switch format {
        case .parquet: try writeParquet(isFromJSONLines: own == .jsonl)
        case .csv: try writeDelimited(separator: keepsSemicolons ? ";" : ",")
        case .tsv: try writeDelimited(separator: "\t")
        case .json, .jsonl, .conll:
            try store(outputs.map { format.content(of: table($0, columnsOf: contributors($0))) })
        }
    }

    private var outputs: Range<Int> { plan.splits.indices }

    private func path(of output: Int) -> String { "\(folder)/\(plan.splits[output]).\(format.rawValue)" }

    private mutating func store(_ contents: [[UInt8]]) throws {
        for output in outputs { try Data(contents[output]).write(to: URL(filePath: path(of: output))) }
        if format.isJSON, isForLoader { declareJSONTypes(of: contents) }
    }

    // MARK: - Copying records

    /// The input split whose header an output split gets.
    private func home(of output: Int) -> Int { input.splits.count > 1 ? output : 0 }

    /// The content of each output split, or nil if some record cannot be copied verbatim.
    private func contents(from copy: RecordCopy) -> [[UInt8]]? {
        let contents = outputs.compactMap { copy.content(of: plan.rows[$0], home: home(of: $0)) }
        return contents.count == outputs.count ? contents : nil
    }

    /// Returns nil if it has written the splits, and otherwise the reason why it has not.
    private mutating func copyRecords() throws -> String? {
        guard let copy = try RecordCopy(input, relocated: whole), var contents = contents(from: copy) else {
            return "the records could not be copied as they are"
        }
        let encoding = input.splits[0].files[0].records?.encoding ?? "utf-8"
        if isForLoader, let dialect = copy.dialect {
            let files = outputs.map { output in
                DelimitedLoading.File(
                    split: plan.splits[output], content: contents[output],
                    headerLength: copy.headerLength(home: home(of: output)),
                    columns: input.splits[home(of: output)].files[0].records!.columns, rows: plan.rows[output])
            }
            if let obstacle = describe(files, dialect: dialect, encoding: encoding) { return obstacle.explanation }
        } else if isForLoader, format.isJSON {
            guard let loadable = loadableJSON(contents, encoding: encoding) else {
                return "load_dataset cannot decode these records"
            }
            contents = loadable
        }
        try store(contents)
        if CleanFormat(of: input, byContent: false) == nil, copy.dialect?.separator == DelimitedDialect.noSeparator {
            notes.insert("the files are named .csv, but each line is one cell, as it was; read them as text")
        }
        return nil
    }

    // MARK: - Delimited text

    /// Sets the loader's options for these files, or returns why there are none.
    private mutating func describe(_ files: [DelimitedLoading.File], dialect: DelimitedDialect, encoding: String)
        -> DelimitedLoading.Obstacle?
    {
        do {
            let loading = try DelimitedLoading(files, from: whole, format: format, dialect: dialect, encoding: encoding)
            loaderOptions = loading.options
            if loading.hasNullCharacters {
                notes.insert("load_dataset cuts cells off at the character U+0000; remove it, or use another reader")
            }
            return nil
        } catch {
            return error
        }
    }

    private mutating func writeDelimited(separator: Unicode.Scalar) throws {
        let dialect = DelimitedDialect.standard(separator: UInt8(ascii: separator))
        var files = outputs.map { delimitedFile($0, columnsOf: contributors($0), separator: separator) }
        var obstacle = isForLoader ? describe(files, dialect: dialect, encoding: "utf-8") : nil
        if case .differentColumns = obstacle {
            notes.insert("every split has all columns, in the same order, because load_dataset needs that")
            files = outputs.map { delimitedFile($0, columnsOf: Array(whole.indices), separator: separator) }
            obstacle = describe(files, dialect: dialect, encoding: "utf-8")
        }
        if obstacle != nil { notes.insert("load_dataset may misread the cleaned files; use another reader") }
        try store(files.map(\.content))
    }

    private func delimitedFile(_ output: Int, columnsOf splits: [Int], separator: Unicode.Scalar)
        -> DelimitedLoading.File
    {
        let table = table(output, columnsOf: splits)
        let (bytes, headerLength) = CSVFile.content(of: table, separator: separator)
        return DelimitedLoading.File(
            split: plan.splits[output], content: bytes, headerLength: headerLength, columns: table.columns.map(\.name),
            rows: plan.rows[output])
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
            let hasCSVFile = split.files.contains { (try? TableFormat(path: $0.path)) == .csv }
            let mayHaveSemicolons = split.table.separator.map { $0 == UInt8(ascii: ";") } ?? hasCSVFile
            guard mayHaveSemicolons else { return [] }
            return DecimalCommas.ambiguousColumns(in: split).map { name in
                "numbers such as 1,234 in '\(name)' of \(split.name) keep their commas, which may be read as "
                    + "thousands; if they are decimals, write them with points"
            }
        }
    }

    // MARK: - JSON

    /// The copies, converted to standard JSON in UTF-8 if `load_dataset` needs that. Nil if their encoding is unknown.
    private mutating func loadableJSON(_ contents: [[UInt8]], encoding: String) -> [[UInt8]]? {
        let texts = contents.compactMap { PythonCodec.text(of: $0, in: encoding) }
        // The reader does not record the encoding of an array.
        guard texts.count == contents.count,
            format == .jsonl || texts.allSatisfy({ TableReader.decode($0, from: "utf-8") != nil })
        else { return nil }
        let standardised = texts.map(JSONLoading.standardised)
        let codecs = texts.compactMap { PythonCodec(for: encoding, text: $0) }
        // `datasets` divides a file into lines before it decodes them.
        let isDecodable = codecs.count == texts.count && !encoding.hasPrefix("utf-16") && !encoding.hasPrefix("utf-32")
        if standardised.contains(where: { $0 != nil }) {
            notes.insert("the records are written as standard JSON in UTF-8, with null for NaN and no trailing commas")
        } else if isDecodable {
            loaderOptions = codecs[0].options
            return contents
        } else {
            notes.insert("the records are converted to UTF-8, because load_dataset cannot decode this \(encoding) text")
        }
        return zip(standardised, texts).map { $0 ?? $1 }
    }

    /// Declares the columns' types if `datasets` would infer others from the first rows.
    private mutating func declareJSONTypes(of contents: [[UInt8]]) {
        let first = plan.splits.firstIndex(of: "train") ?? 0
        let hidden = Set([0, first]).flatMap {
            JSONLoading.hiddenColumns(of: whole, firstFile: plan.rows[$0], length: contents[$0].count)
        }
        if let name = hidden.min() { declareTypes(because: name) }
    }

    /// - Parameter name: A column whose type `datasets` cannot infer.
    private mutating func declareTypes(because name: String) {
        if let types = JSONLoading.types(of: whole) {
            loaderOptions.append(CleanCard.features(types))
        } else {
            notes.insert(
                "the first rows do not show the type of '\(name)', so load_dataset may need the argument features")
        }
    }

    // MARK: - Parquet

    private mutating func writeParquet(isFromJSONLines: Bool) throws {
        let copies = isFromJSONLines ? try RecordCopy(input, relocated: whole).flatMap(contents) : nil
        var hasCopiedRows = false
        for output in outputs {
            if let sources = try sources(output) {
                try RowCopy.write(sources, to: path(of: output))
                hasCopiedRows = true
                continue
            }
            let table = table(output, columnsOf: contributors(output))
            notes.formUnion(try NestedParquetFile.write(table, to: path(of: output)))
            if let copies { notes.formUnion(Self.conversionNotes(table, from: copies[output])) }
        }
        // `datasets` takes the columns from the first file, and refuses a later file that has others.
        let columns = outputs.map { Set(contributors($0).flatMap { whole[$0].columnNames }) }
        let first = [0, plan.splits.firstIndex(of: "train") ?? 0].map { columns[$0] }
        guard isForLoader, let name = columns.joined().filter({ name in first.contains { !$0.contains(name) } }).min()
        else { return }
        // Copied rows keep types that Quorum does not know, such as class labels, so those cannot be declared.
        if hasCopiedRows {
            notes.insert("only some splits have '\(name)', so load_dataset may need the argument features")
        } else {
            declareTypes(because: name)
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
    private func sources(_ output: Int) throws(TableError) -> [RowCopy.Source]? {
        guard input.mediaPathColumn == nil else { return nil }
        var sources: [RowCopy.Source] = []
        for split in contributors(output) {
            let part = input.splits[split]
            let files = part.files.count > 1 ? part.files.map(\.path) : [part.path].compactMap { $0 }
            guard !files.isEmpty else { return nil }
            var rows: [String: [Int]] = [:]
            for row in plan.rows[output] where row.split == split {
                rows[part.file(row.row) ?? files[0], default: []].append(part.fileRow(row.row))
            }
            sources += files.map { RowCopy.Source(path: $0, rows: rows[$0] ?? []) }
        }
        return try RowCopy.haveSameSchema(sources.map(\.path)) ? sources : nil
    }

    // MARK: - Tables

    /// The input splits that supply rows to an output split. The split of the same name comes first, which preserves
    /// its column order.
    private func contributors(_ output: Int) -> [Int] {
        let from = Set(plan.rows[output].map(\.split))
        guard input.splits.count > 1 else { return [0] }
        return [output] + input.splits.indices.filter { $0 != output && from.contains($0) }
    }

    /// Builds an output split with the union of these input splits' columns, filling gaps with nulls.
    private func table(_ output: Int, columnsOf contributors: [Int]) -> Table {
        let rowsBySplit = whole.indices.map { split in plan.rows[output].filter { $0.split == split }.map(\.row) }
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
