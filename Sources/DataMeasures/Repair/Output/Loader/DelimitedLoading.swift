internal import DatasetReader
internal import Foundation
internal import TableIO
internal import YAMLFiles

/// Finds the arguments with which `load_dataset` gets Quorum's cells from delimited files.
///
/// Each file is read by pandas' rules and compared with its rows, so no list of dialects has to be complete.
struct DelimitedLoading {
    /// Why no arguments give the same cells.
    enum Obstacle: Error {
        case encoding(String)
        case dialect
        /// Declared names and types apply to all splits.
        case differentColumns

        var explanation: String {
            switch self {
            case .encoding(let name): "load_dataset cannot decode this \(name) text"
            case .dialect: "load_dataset would read other cells from these records"
            case .differentColumns: "load_dataset needs the same columns in every split to read these records"
            }
        }
    }

    /// The content of one output split.
    struct File {
        let split: String
        let content: [UInt8]
        /// The number of bytes before the first row.
        let headerLength: Int
        let columns: [String]
        /// The input split and the row that each record comes from.
        let rows: [(split: Int, row: Int)]
    }

    private struct Header {
        /// The records before the first row.
        let recordCount: Int
        /// The names that Quorum gives the columns, without surrounding spaces.
        let names: [String]
        /// The names that pandas takes from the last record; nil if those would be wrong.
        let inferredNames: [String]?
    }

    private let input: [Dataset.Split]
    private let dialect: PandasDialect
    private var headers: [Header] = []
    private var columns: [PandasColumn] = []
    private var hasShortRows = false
    private var hasBlankRows = false
    /// The arguments of the loader.
    private(set) var options: [YAMLNode.Member] = []
    /// Whether a cell has the character U+0000, at which pandas cuts it off in any dialect.
    private(set) var hasNullCharacters = false

    /// - Parameter input: The splits that the files' rows come from.
    init(_ files: [File], from input: [Dataset.Split], format: CleanFormat, dialect: DelimitedDialect, encoding: String)
        throws(Obstacle)
    {
        self.input = input
        self.dialect = PandasDialect(dialect)
        for file in files where !file.rows.isEmpty {
            guard let text = PythonCodec.text(of: file.content, in: encoding),
                let header = PythonCodec.text(of: Array(file.content[..<file.headerLength]), in: encoding),
                let codec = PythonCodec(for: encoding, text: text)
            else { throw .encoding(encoding) }
            options = codec.options
            hasNullCharacters = hasNullCharacters || text.contains(0)
            try read(header: header, of: file)
            try read(rows: text[header.count...], of: file)
        }
        options += try self.dialect.options(for: format) + layoutOptions()
    }

    // MARK: - Reading

    private mutating func read(header text: [UInt8], of file: File) throws(Obstacle) {
        var records: [[String]] = []
        let isClosed = dialect.forEachRecord(in: text[...]) { cells in
            records.append(cells.map { String(decoding: $0, as: UTF8.self) })
            return true
        }
        guard isClosed else { throw .dialect }
        let aligned = file.columns.map { name in source(of: name, in: file.rows[0].split) ?? name }
        let trimmed = aligned.map { $0.trimmingCharacters(in: .whitespaces) }
        let names = Set(trimmed).count == trimmed.count && !trimmed.contains("") ? trimmed : aligned
        let cells = records.last ?? []
        // pandas has its own names for unnamed columns, but skips a line that is blank.
        let isInferred =
            cells.count == names.count && cells != [""] && zip(cells, names).allSatisfy { $0 == $1 || $0.isEmpty }
        let inferredNames = cells.enumerated().map { $1.isEmpty ? "Unnamed: \($0)" : $1 }
        headers.append(
            Header(recordCount: records.count, names: names, inferredNames: isInferred ? inferredNames : nil))
    }

    private mutating func read(rows text: ArraySlice<UInt8>, of file: File) throws(Obstacle) {
        let width = file.columns.count
        var cells = [UTF8Column](repeating: UTF8Column(), count: width)
        var hasShortRows = false
        var hasBlankRows = false
        let fits = dialect.forEachRecord(in: text) { record in
            for index in 0..<width { cells[index].append(index < record.count ? record[index] : []) }
            hasShortRows = hasShortRows || record.count < width
            hasBlankRows = hasBlankRows || record.count < 2 && record.joined().allSatisfy { $0 == .space || $0 == .tab }
            return record.count <= width
        }
        guard fits, cells[0].count == file.rows.count else { throw .dialect }
        self.hasShortRows = self.hasShortRows || hasShortRows
        self.hasBlankRows = self.hasBlankRows || hasBlankRows
        for (index, name) in headers[headers.count - 1].names.enumerated() {
            let sources = input.indices.map { source(of: file.columns[index], in: $0) }
            let originals = zip(input, sources).map { split, source in source.flatMap(split.original) }
            guard Self.areEqual(cells[index], file.rows, of: originals) else { throw .dialect }
            let values = zip(input, sources).map { split, source in source.flatMap { split.table[$0] } }
            if !columns.contains(where: { $0.name == name }) { columns.append(PandasColumn(name: name)) }
            let isFirst = headers.count == 1 || file.split == "train"
            columns[columns.firstIndex { $0.name == name }!].add(cells[index], width: width, isFirst: isFirst) {
                values[file.rows[$0].split]?.isNull(file.rows[$0].row) ?? false
            }
        }
    }

    /// The name in an input split of a file's column. Splits may spell a name differently, and omit unused columns.
    private func source(of name: String, in split: Int) -> String? {
        if input[split].table[name] != nil { return name }
        return input[split].columnNames.first { ColumnName.folded($0) == ColumnName.folded(name) }
    }

    /// - Parameter originals: The column in each input split, if that split has it.
    private static func areEqual(_ cells: UTF8Column, _ rows: [(split: Int, row: Int)], of originals: [Column?]) -> Bool
    {
        let texts = originals.map { $0?.isUTF8 == true ? $0?.asText() : nil }
        return UTF8Column.withCells(texts.map { $0 ?? UTF8Column() } + [cells]) { columns in
            rows.indices.allSatisfy { index in
                let (split, row) = rows[index]
                return texts[split] == nil || columns[texts.count][index].hasBytes(of: columns[split][row])
            }
        }
    }

    // MARK: - Options

    private func layoutOptions() throws(Obstacle) -> [YAMLNode.Member] {
        guard let first = headers.first else { return [] }
        guard headers.allSatisfy({ $0.recordCount == first.recordCount }) else { throw .dialect }
        let usesHeader = headers.allSatisfy { $0.inferredNames != nil }
        let skipped = first.recordCount - (usesHeader ? 1 : 0)
        var options: [YAMLNode.Member] = skipped > 0 ? [("skiprows", .integer(skipped))] : []
        var loadedNames: [String: String] = [:]
        if usesHeader {
            for header in headers { loadedNames.merge(zip(header.names, header.inferredNames!)) { name, _ in name } }
        } else {
            guard headers.allSatisfy({ $0.names == first.names }) else { throw .differentColumns }
            // Given names, pandas refuses a block of rows that are all short.
            guard !hasShortRows else { throw .dialect }
            options.append(("column_names", .flowList(first.names.map(YAMLNode.quoted))))
        }
        if hasBlankRows { options.append(("skip_blank_lines", .bool(false))) }
        return try options + valueOptions(names: columns.map { loadedNames[$0.name] ?? $0.name })
    }

    /// - Parameter names: What pandas calls each of `columns`.
    private func valueOptions(names: [String]) throws(Obstacle) -> [YAMLNode.Member] {
        var options: [YAMLNode.Member] = []
        if columns.contains(where: \.needsMissingValues) {
            let missingValues = zip(names, columns).map { name, column -> YAMLNode.Member in
                (name, .flowList(column.missingValues.map(YAMLNode.quoted)))
            }
            options += [("keep_default_na", .bool(false)), ("na_values", .mapping(missingValues))]
        }
        let needsTypes = columns.contains(where: \.needsType)
        // Without declared types, later splits may lack some columns of the first.
        guard headers.prefix(needsTypes ? .max : 1).allSatisfy({ $0.names.count == columns.count }) else {
            throw .differentColumns
        }
        if needsTypes { options.append(CleanCard.features(zip(names, columns).map { ($0, .scalar($1.type)) })) }
        return options
    }
}
