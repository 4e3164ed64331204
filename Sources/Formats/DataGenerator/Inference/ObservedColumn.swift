internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO

/// A sample of a dataset's column, with the type that imitates it.
struct ObservedColumn {
    enum Kind {
        case id(prefix: String?)
        case group(prefix: String?, meanSize: Double)
        case boolean
        case category
        /// Numbers with few distinct values, such as ratings.
        case listedNumbers(Scale)
        case measurements(Scale)
        case text(separator: String)
        case pattern
    }

    private static let maxListedNumbers = 20
    private static let maxCategories = 10_000

    let name: String
    let kind: Kind
    /// Each sampled cell as a schema would write it; nil if it is missing.
    let cells: [String?]
    /// The value of each measurement, or the number of words of each text, with NaN for missing cells. Empty for other
    /// kinds.
    let numbers: [Double]
    /// Whether each sampled row's split has this column.
    let isObserved: [Bool]

    var isDiscrete: Bool {
        switch kind {
        case .boolean, .category, .listedNumbers: true
        case .id, .group, .measurements, .text, .pattern: false
        }
    }

    /// Returns nil for columns that no type can imitate.
    ///
    /// - Parameter rows: The sampled rows of each split.
    init?(_ name: String, in dataset: Dataset, rows: [[Int]]) {
        let parts = dataset.splits.map { $0.table[name] }
        var texts: [String?] = []
        var isObserved: [Bool] = []
        for (part, rows) in zip(parts, rows) {
            if case .binary? = part?.storage { return nil }
            texts += rows.map { row in
                part?.text(row).flatMap { $0.unicodeScalars.allSatisfy(Self.separatesWords) ? nil : $0 }
            }
            isObserved += repeatElement(part != nil, count: rows.count)
        }
        let present = texts.compactMap { $0 }
        if !present.isEmpty, present.prefix(100).allSatisfy(Self.isNested) { return nil }
        self.name = name
        self.isObserved = isObserved

        let sample = Column(name: name, strings: texts)
        let measured = present.isEmpty ? nil : Self.measurements(sample)
        if present.count == texts.count,
            let identifier = Self.identifier(name, in: dataset, cells: present, scale: measured?.scale)
        {
            (kind, cells, numbers) = (identifier, [], [])
        } else if let (scale, values) = measured {
            cells = values.map { $0.isNaN ? nil : scale.text($0) }
            let finite = values.filter { !$0.isNaN }
            let distinct = Set(finite).count
            let isListed = !scale.isTime && distinct <= Self.maxListedNumbers && 2 * distinct <= finite.count
            kind = isListed ? .listedNumbers(scale) : .measurements(scale)
            numbers = isListed ? [] : values
        } else if !present.isEmpty, sample.hasOnly(where: { $0 == .boolean }) {
            (kind, cells, numbers) = (.boolean, texts.map { $0?.lowercased() }, [])
        } else {
            let kind = Self.kind(ofStrings: present, name: name, roles: dataset.roles)
            self.kind = kind
            cells = texts
            if case .text(let separator) = kind {
                numbers = texts.map { cell in
                    cell.map {
                        min(Double(Self.words($0, separator: separator).count), Scale.wordCount.range.upperBound)
                    }
                        ?? .nan
                }
            } else {
                numbers = []
            }
        }
    }

    /// Splits a text at whitespace and control characters, or into characters if the separator is empty.
    static func words(_ text: String, separator: String) -> [Substring] {
        guard !separator.isEmpty else { return text.indices.map { text[$0...$0] } }
        return text.unicodeScalars.split(whereSeparator: separatesWords).map { Substring($0) }
    }

    private static func separatesWords(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isASCII ? scalar.value <= 0x20 : scalar.properties.isWhitespace
    }

    private static func isNested(_ cell: String) -> Bool {
        (cell.hasPrefix("[") || cell.hasPrefix("{")) && JSONTree(cell) != nil
    }

    /// The cells as numbers or times, if they all are. Missing cells and infinities are NaN.
    private static func measurements(_ column: Column) -> (scale: Scale, values: [Double])? {
        if let numbers = column.asNumbers() {
            let values = numbers.map { Scale.float.range.contains($0) ? $0 : .nan }
            let areIntegers =
                column.wholeNumbers != nil && values.allSatisfy { $0.isNaN || Scale.integer.range.contains($0) }
            return (areIntegers ? .integer : .float, values)
        }
        guard column.hasOnly(where: \.isTime) else { return nil }
        let seconds = column.typed.reals.map { Scale.timestamp.range.contains($0) ? $0.rounded(.down) : .nan }
        let areDates = seconds.allSatisfy { $0.isNaN || $0.truncatingRemainder(dividingBy: Scale.secondsPerDay) == 0 }
        return areDates ? (.date, seconds.map { $0 / Scale.secondsPerDay }) : (.timestamp, seconds)
    }

    /// Recognises IDs, and groups that are too many to be categories.
    private static func identifier(_ name: String, in dataset: Dataset, cells: [String], scale: Scale?) -> Kind? {
        let roles = dataset.roles
        let isID = roles.id?.column == name || roles.otherIDs.contains { $0.column == name }
        guard isID || roles.groups.contains(where: { $0.column == name }), scale == nil || scale == .integer,
            let first = cells.first
        else { return nil }
        let common = cells.reduce(first.prefix { !$0.isNumber }) { prefix, cell in
            prefix.prefix(zip(prefix, cell).prefix { $0 == $1 }.count)
        }
        let prefix: String? = scale == .integer ? nil : common.isEmpty ? name + "_" : String(common)
        let columns = dataset.splits.compactMap { $0.table[name] }
        let distinct = ValueCodes(columns).count
        if isID, columns.allSatisfy({ ValueCodes([$0]).count * 10 >= $0.count * 9 }) { return .id(prefix: prefix) }
        guard distinct > Dependence.maxCases else { return nil }
        return .group(prefix: prefix, meanSize: Double(columns.reduce(0) { $0 + $1.count }) / Double(distinct))
    }

    private static func kind(ofStrings cells: [String], name: String, roles: ColumnRoles) -> Kind {
        let distinct = Set(cells).count
        let isRepetitive = 2 * distinct <= cells.count || distinct < 2 || roles.label?.column == name
        if isRepetitive, distinct <= maxCategories, roles.text?.column != name || distinct < 2 { return .category }
        let sample = cells.prefix(1000)
        let bytes = sample.reduce(0) { $0 + $1.utf8.count }
        let words = sample.reduce(0) { $0 + Self.words($1, separator: " ").count }
        let nonASCII = sample.reduce(0) { $0 + $1.utf8.count { $0 >= 0x80 } }
        // Chinese, Japanese and Thai have no spaces between words.
        if 2 * nonASCII > bytes, bytes > 30 * words { return .text(separator: "") }
        return words >= 3 * sample.count || roles.text?.column == name ? .text(separator: " ") : .pattern
    }
}
