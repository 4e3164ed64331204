internal import TableIO
internal import YAMLFiles

/// The `type` of a column.
package enum ColumnType: String, CaseIterable, Sendable {
    case id, group, integer, float, boolean, date, timestamp, category, string, text, leak
}

/// How a column's cells are made: `source` draws a number for each row, and `format` turns it into a cell.
package struct ColumnModel: Sendable {
    /// The distribution of a column, or of its rows that have one value in another column.
    struct Case: Sendable {
        let distribution: Distribution
        let missingRate: Double
        /// For texts, whose `distribution` is that of their length.
        var vocabulary: WeightedValues?
    }

    enum Source: Sendable {
        case rowNumber
        case group(meanSize: Double)
        case independent(Case)
        /// `caseIndices` has an entry for each value of the column `given`.
        case conditional(given: Int, cases: [Case], caseIndices: [Double: Int])
        case leak(of: Int, rate: Double)
    }

    enum Format: Sendable {
        case integer, float, boolean
        /// Days since 1970.
        case date
        /// Seconds since 1970.
        case timestamp
        case prefixed([UInt8])
        /// An index into the values.
        case category(UTF8Column)
        /// An index into the patterns.
        case pattern(UTF8Column)
        /// A number of words.
        case text(words: UTF8Column, separator: [UInt8])
    }

    package let name: String
    let type: ColumnType
    let source: Source
    let format: Format

    /// The type of the cells: `integer`, `float`, `boolean`, `date`, `timestamp` or `string`.
    package var cellType: ColumnType {
        switch format {
        case .integer: .integer
        case .float: .float
        case .boolean: .boolean
        case .date: .date
        case .timestamp: .timestamp
        case .prefixed, .category, .pattern, .text: .string
        }
    }

    /// Empty for columns that have no distribution of their own.
    var cases: [Case] {
        switch source {
        case .independent(let only): [only]
        case .conditional(_, let cases, _): cases
        case .rowNumber, .group, .leak: []
        }
    }

    /// Every value that the column can have, by its name in a schema. Nil unless the values are listed.
    var listedValues: [(name: String, value: Double)]? {
        let lists = cases.compactMap(\.distribution.listedValues)
        guard !lists.isEmpty, lists.count == cases.count else { return nil }
        let values = Set(lists.joined()).sorted()
        switch format {
        case .integer, .float: return values.map { ($0.numeral, $0) }
        case .boolean: return [("false", 0), ("true", 1)]
        case .category(let names): return values.map { (names.string(Int($0)), $0) }
        case .date, .timestamp, .prefixed, .pattern, .text: return nil
        }
    }
}
