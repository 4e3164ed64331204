internal import DatasetReader
internal import TableIO
internal import YAMLFiles

/// Prepares JSON for `load_dataset`, which is stricter than Quorum and takes the types from the first rows.
enum JSONLoading {
    /// `datasets` infers the types from twice this many bytes. Rows differ in length, so only half are counted on.
    private static let inferredLength = 5 << 20

    /// Returns the text with `null` for each `NaN` and without trailing commas, or nil if it has neither.
    static func standardised(_ text: [UInt8]) -> [UInt8]? {
        var result: [UInt8] = []
        var copied = 0
        func replace(_ range: Range<Int>, with replacement: String) {
            result += text[copied..<range.lowerBound]
            result += replacement.utf8
            copied = range.upperBound
        }
        var depth = 0
        var isInString = false
        var position = 0
        while position < text.count {
            switch (Unicode.Scalar(text[position]), isInString) {
            case ("\\", true): position += 1
            case ("\"", _): isInString.toggle()
            case ("{", false), ("[", false): depth += 1
            case ("}", false), ("]", false): depth -= 1
            case (",", false):
                let next = text[(position + 1)...].first { $0 > .space }
                if depth == 0 || next == UInt8(ascii: "}") || next == UInt8(ascii: "]") {
                    replace(position..<position + 1, with: "")
                }
            case ("N", false) where text[position...].starts(with: "NaN".utf8):
                let start = position > 0 && text[position - 1] == UInt8(ascii: "-") ? position - 1 : position
                replace(start..<position + 3, with: "null")
                position += 2
            default: break
            }
            position += 1
        }
        return copied == 0 ? nil : result + text[copied...]
    }

    /// The columns whose type does not show in the first rows of the first file.
    ///
    /// - Parameters:
    ///   - rows: The input split and the row of each of that file's records.
    ///   - length: The size of that file in bytes.
    static func hiddenColumns(of input: [Dataset.Split], firstFile rows: [(split: Int, row: Int)], length: Int)
        -> [String]
    {
        let firstRows = rows.prefix(max(1, rows.count * min(length, inferredLength) / max(length, 1)))
        return names(in: input).filter { name in
            let columns = input.map { $0.original(name) }
            guard columns.contains(where: { $0?.hasValues == true }) else { return false }
            let hasFractions = columns.contains { column in
                (0..<(column?.count ?? 0)).contains { isFraction($0, of: column) }
            }
            return !firstRows.contains { split, row in
                hasFractions ? isFraction(row, of: columns[split]) : columns[split]?.isNull(row) == false
            }
        }
    }

    /// The type of each column in `datasets`. Nil if a column has values of several types.
    static func types(of input: [Dataset.Split]) -> [(name: String, type: YAMLNode)]? {
        var declared: [(name: String, type: YAMLNode)] = []
        for name in names(in: input) {
            let columns = input.compactMap { $0.original(name) }.filter(\.hasValues)
            guard let type = columns.contains(where: \.isNested) ? nestedType(of: columns) : plainType(of: columns)
            else { return nil }
            declared.append((name, type))
        }
        return declared
    }

    private static func plainType(of columns: [Column]) -> YAMLNode? {
        var types = Set(columns.map(type))
        if types == ["int64", "float64"] { types = ["float64"] }
        guard types.count <= 1, let name = types.first ?? "string" else { return nil }
        return .scalar(name)
    }

    private static func nestedType(of columns: [Column]) -> YAMLNode? {
        (try? NestedParquetFile.type(of: columns)).flatMap { $0.hasText ? nil : yaml(of: $0) }
    }

    private static func yaml(of type: NestedType) -> YAMLNode {
        switch type {
        case .bool: return .scalar("bool")
        case .integer, .wideInteger: return .scalar("int64")
        case .real: return .scalar("float64")
        case .unknown, .string, .mixed: return .scalar("string")
        case .list(let element): return .mapping([("list", .mapping([("dtype", yaml(of: element))]))])
        case .structure(let members):
            let fields = members.map { key, type in (name: String(decoding: key, as: UTF8.self), type: yaml(of: type)) }
            return .mapping([("struct", CleanCard.fields(fields))])
        }
    }

    private static func names(in input: [Dataset.Split]) -> [String] {
        var seen: Set<String> = []
        return input.flatMap(\.columnNames).filter { seen.insert($0).inserted }
    }

    private static func isFraction(_ row: Int, of column: Column?) -> Bool {
        guard let column, case .float64(let values) = column.storage, !column.isNull(row) else { return false }
        return values[row] != values[row].rounded()
    }

    private static func type(of column: Column) -> String? {
        switch column.storage {
        case .int64: "int64"
        case .float64: "float64"
        case .bool: "bool"
        case .utf8 where !column.isNested && !column.storedTypes.contains(.numberOrBoolean): "string"
        case .utf8, .binary: nil
        }
    }
}
