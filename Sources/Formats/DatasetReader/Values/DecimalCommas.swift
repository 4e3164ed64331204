package import TableIO

/// The columns of a split whose numbers have decimal commas.
///
/// There, `59,273` is a decimal and `31.410` is in the thousands. Only the file's semicolons or its other cells show that,
/// so in another file the same cells can mean a thousand times as much or as little.
package struct DecimalCommas {
    private static let comma = NumberFormat(decimalSeparator: .comma, isAmbiguous: false)
    private static let point = NumberFormat(decimalSeparator: .point, isAmbiguous: false)

    /// As they are in the file, by their names in the split.
    private var columns: [String: Column] = [:]
    /// Whether one of their cells would be another number with a decimal point.
    package private(set) var areAmbiguous = false

    package init(in split: Dataset.Split) {
        let hasSemicolons = split.table.separator == UInt8(ascii: ";")
        let converted = split.columnNames.compactMap { name in split.originals[name].map { (name, $0) } }
        guard hasSemicolons || converted.contains(where: { Self.hasComma($1) }) else { return }
        var hasDecimalPoints = false
        var texts: [(name: String, column: Column)] = []
        for name in split.columnNames {
            guard let column = split.original(name), column.isUTF8 else { continue }
            guard let values = split.table[name].flatMap(NumberColumn.init)?.column, values.isNumeric else {
                texts.append((name, column))
                continue
            }
            let readings = Self.readings(of: column)
            let read = (0..<column.count).map { values.text($0).flatMap(Double.init) }
            let telling = zip(readings, read).first { $0.comma != $0.point && $1 != nil }
            guard let (reading, value) = telling else { continue }
            if value == reading.comma { add(column, named: name, readings) } else { hasDecimalPoints = true }
        }
        guard !columns.isEmpty || hasSemicolons && !hasDecimalPoints else { return }
        // A few cells such as `<0,005` make a column text, but its numbers follow the file all the same.
        for (name, column) in texts {
            let readings = Self.readings(of: column)
            let hasNumbers = 2 * readings.count { $0.comma != nil } > (0..<column.count).count { !column.isNull($0) }
            let fitsCommas = !readings.contains { $0.comma == nil && $0.point != nil }
            if hasNumbers, fitsCommas, readings.contains(where: \.isAmbiguous) { add(column, named: name, readings) }
        }
    }

    /// The columns with decimal points, and without points between thousands. Units and all other cells stay.
    package var withDecimalPoints: [Column] {
        columns.map { name, column in
            let cells = Self.readings(of: column).enumerated().map { row, reading in
                let cell = column.text(row) ?? ""
                return reading.comma == nil ? cell : Self.withDecimalPoint(cell)
            }
            return Column(name: name, storage: .utf8(UTF8Column(cells)), validity: column.validity)
        }
    }

    /// The names of the columns in which a comma could mark either decimals or thousands, as in `59,273`.
    package static func ambiguousColumns(in split: Dataset.Split) -> [String] {
        split.columnNames.filter { name in
            guard let column = split.original(name), hasComma(column) else { return false }
            return readings(of: column).enumerated().contains { row, reading in
                reading.isAmbiguous && column.text(row)?.contains(",") == true
            }
        }
    }

    /// The number in a cell with each decimal separator, if it is one.
    private struct Reading {
        let comma: Double?
        let point: Double?

        var isAmbiguous: Bool { comma != nil && point != nil && comma != point }
    }

    private mutating func add(_ column: Column, named name: String, _ readings: [Reading]) {
        columns[name] = column
        areAmbiguous = areAmbiguous || readings.contains(where: \.isAmbiguous)
    }

    private static func hasComma(_ column: Column) -> Bool {
        guard case .utf8(let text) = column.storage else { return false }
        return text.withCells { cells in
            (0..<text.count).contains { cells[$0].contains(UInt8(ascii: ",")) && LocalisedNumber(cells[$0]) != nil }
        }
    }

    private static func readings(of column: Column) -> [Reading] {
        guard case .utf8(let text) = column.storage else { return [] }
        return text.withCells { cells in
            (0..<text.count).map { row in
                let number = LocalisedNumber(cells[row])
                func value(in format: NumberFormat) -> Double? {
                    number.flatMap(format.plainText).flatMap { Double(String(decoding: $0, as: UTF8.self)) }
                }
                return Reading(comma: value(in: comma), point: value(in: point))
            }
        }
    }

    private static func withDecimalPoint(_ number: String) -> String {
        var rewritten = ""
        for character in number {
            let separatesThousands = ".．".contains(character) && rewritten.last?.isNumber == true
            if !separatesThousands { rewritten.append(",，".contains(character) ? "." : character) }
        }
        return rewritten
    }
}
