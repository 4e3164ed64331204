package import DatasetReader

/// Something that a team has declared about its data.
package struct Rule: Codable, Equatable, Sendable {
    package enum Condition: Codable, Equatable, Sendable {
        /// The column is in the data. If it is not `strict`, a split that lacks it only warns.
        case required(strict: Bool)
        case type(CellType)
        case range(Bounds)
        case values([String])
        /// A regular expression that the whole text matches.
        case pattern(String)
        case length(TextUnit, Bounds)
        /// The largest share of missing cells in a split.
        case missing(Double)
        case unique(perSplit: Bool)
        /// The longest step between consecutive times of the first column. Any other columns tell series apart.
        case gaps(Bounds.Limit)
        /// The number of rows in a split, or in all.
        case rows(split: String?, Bounds)
        case sql(String)
        /// A condition on SQL aggregates of all rows, or of those of each split.
        case aggregate(String, perSplit: Bool)
        /// The distinct values of a column in another file, which `source` names.
        case references([String], source: String)
    }

    package let condition: Condition
    package let columns: [String]
    package var name: String?
    /// The line of the settings file that states it.
    package let line: Int
    package var onlyWarns = false
}

/// The types of `quorum generate`'s schemas that describe cells.
package enum CellType: String, Codable, CaseIterable, Sendable {
    case integer, float, boolean, date, timestamp, category, string, text
}

package enum TextUnit: String, Codable, Sendable {
    /// Unicode scalars.
    case character
    /// Whatever stands between white space.
    case word
}

/// The smallest and the largest number or time that is allowed.
package struct Bounds: Codable, Equatable, Sendable {
    package struct Limit: Codable, Equatable, Sendable {
        package let value: Double
        /// As the user wrote it.
        package let text: String
        package var isTime = false
    }

    package let min: Limit?
    package let max: Limit?

    package var areTimes: Bool { (min ?? max)?.isTime == true }
    var range: ClosedRange<Double> { (min?.value ?? -.infinity)...(max?.value ?? .infinity) }

    package func contains(_ count: Int) -> Bool { range.contains(Double(count)) }

    /// Such as "from 0 to 120", "at least 5" or "until 2026-01-31".
    package var phrase: String {
        guard let min else { return (areTimes ? "until " : "at most ") + max!.text }
        guard let max else { return (areTimes ? "from " : "at least ") + min.text }
        return max.text == min.text ? min.text : "from \(min.text) to \(max.text)"
    }
}

extension [Rule] {
    /// What the reader must know about the columns, so that it does not guess otherwise.
    package var declaredColumns: [String: DeclaredColumn] {
        var columns: [String: DeclaredColumn] = [:]
        for rule in self {
            switch rule.condition {
            case .type(.string), .type(.text): columns[rule.columns[0], default: DeclaredColumn()].isText = true
            case .values(let values) where reading(of: rule.columns[0]) != .numbers:
                columns[rule.columns[0], default: DeclaredColumn()].values = Set(values)
            default: break
            }
        }
        return columns
    }

    /// Returns the `required: true` that makes a rule on missing cells apply to splits without labels too, if any.
    package func requirement(behind rule: Rule) -> Rule? {
        guard case .missing = rule.condition else { return nil }
        return first { $0.condition == .required(strict: true) && $0.columns == rule.columns }
    }

    /// How the rules say that a column's cells are to be read, if they do.
    package func reading(of column: String) -> Cells.Reading? {
        let conditions = filter { $0.columns.first == column }.map(\.condition)
        for case .type(let type) in conditions where type != .category {
            return type == .string || type == .text ? .text : .numbers
        }
        for condition in conditions {
            switch condition {
            case .range, .gaps: return .numbers
            // As numbers, keys beyond 64 bits would be rounded to one another.
            case .references(let keys, _)
            where keys.contains { $0.utf8.count > 18 && $0.allSatisfy(\.isNumber) && Int64($0) == nil }: return .text
            default: continue
            }
        }
        return nil
    }
}
