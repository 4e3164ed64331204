package import DatasetReader
internal import QuorumCore
internal import TableIO
internal import YAMLFiles

/// Reads the rules of a settings file: its keys `rows`, `columns` and `rules`.
package struct RuleReader {
    private enum Severity: String, CaseIterable { case warn, fail }

    private static let secondsByUnit: [String: Double] = [
        "s": 1, "second": 1, "min": 60, "minute": 60, "h": 3600, "hour": 3600, "d": 86_400, "day": 86_400,
        "w": 604_800, "week": 604_800,
    ]

    /// What pandas, Python and SQL call the types.
    private static let typeAliases: [String: CellType] = [
        "int": .integer, "int32": .integer, "int64": .integer, "bigint": .integer, "number": .float, "numeric": .float,
        "double": .float, "decimal": .float, "float32": .float, "float64": .float, "str": .string, "varchar": .string,
        "bool": .boolean, "datetime": .timestamp, "categorical": .category,
    ]

    private var stated: [Rule] = []
    private var declaredColumns: Set<String> = []

    package init() {}

    /// The rules so far, and one that requires each column that only a rule across columns names.
    package var rules: [Rule] {
        var known = declaredColumns
        return stated
            + stated.flatMap { rule in
                rule.columns.filter { known.insert($0).inserted }.map {
                    Rule(condition: .required(strict: false), columns: [$0], line: rule.line)
                }
            }
    }

    /// Reads `min` and `max` for all rows, and for the splits that the other keys name.
    package mutating func readRows(_ field: YAMLField) throws {
        guard let members = field.members, !members.isEmpty else {
            throw field.expected("limits such as {min: 1000}, or {train: {min: 800}} for a split")
        }
        let mapping = try YAMLMapping(field)
        if let bounds = try Self.bounds(in: mapping, Self.count) {
            stated.append(Rule(condition: .rows(split: nil, bounds), columns: [], line: field.line))
        }
        for (key, value) in members where value.members != nil {
            let split = try key.text()
            stated.append(
                Rule(condition: .rows(split: split, try Self.counts(mapping[split]!)), columns: [], line: key.line))
        }
        try mapping.rejectUnknownKeys()
    }

    /// Reads the rules of one column. The caller may read other keys, and then rejects the unknown ones.
    package mutating func readColumn(_ name: String, _ mapping: YAMLMapping) throws {
        let onlyWarns = try Self.onlyWarns(mapping)
        func add(_ condition: Rule.Condition, _ field: YAMLField, others: [String] = []) {
            stated.append(Rule(condition: condition, columns: [name] + others, line: field.line, onlyWarns: onlyWarns))
        }
        declaredColumns.insert(name)
        let required = try mapping["required"]?.boolean()
        if required != false { add(.required(strict: required == true), mapping.field) }
        _ = try mapping["description"]?.text()
        let type: CellType? = try mapping["type"].map { try Self.typeAliases[$0.text()] ?? $0.choice("type") }
        if let type { add(.type(type), mapping["type"]!) }
        if let bounds = try Self.bounds(in: mapping, Self.numberOrTime) {
            let fitting: [CellType?] = bounds.areTimes ? [nil, .date, .timestamp] : [nil, .integer, .float, .category]
            guard fitting.contains(type) else {
                throw mapping.field.error(
                    "min and max do not fit the type \(type!.rawValue); give numbers for numbers, dates for times, "
                        + "and length: {min: 1} for text")
            }
            add(.range(bounds), mapping["min"] ?? mapping["max"]!)
        }
        if let field = mapping["values"] { add(.values(try Self.values(field)), field) }
        if let field = mapping["pattern"] { add(.pattern(try Self.pattern(field)), field) }
        if let field = mapping["length"] { add(.length(.character, try Self.counts(field)), field) }
        if let field = mapping["words"] { add(.length(.word, try Self.counts(field)), field) }
        if let field = mapping["missing"] { add(.missing(try Self.share(field)), field) }
        let perSplit = try mapping["per_split"]?.boolean()
        if let field = mapping["unique"], try field.boolean() {
            add(.unique(perSplit: perSplit == true), field)
        } else if perSplit == true {
            throw mapping["per_split"]!.error("it says where values are unique; add unique: true")
        }
        if let field = mapping["gaps"] {
            let gaps = try YAMLMapping(field)
            let longest = gaps["max"]
            let series = try gaps["per"]?.texts() ?? []
            try gaps.rejectUnknownKeys()
            add(.gaps(try Self.duration(longest ?? gaps.require("max", example: "1 day"))), field, others: series)
        }
    }

    /// Reads a foreign key, and the file that it refers to.
    ///
    /// - Parameter locate: Returns the files that a field names.
    package mutating func readReference(of name: String, _ mapping: YAMLMapping, locate: (YAMLField) throws -> [String])
        throws
    {
        guard let field = mapping["references"] else { return }
        let reference = try YAMLMapping(field)
        let file = try reference.require("file", example: "customers.csv")
        let key = try reference["column"]?.text() ?? name
        try reference.rejectUnknownKeys()
        var values: Set<String> = []
        for path in try locate(file) {
            let table: Table
            do { table = try TableReader.read(path) } catch { throw file.error("\(error)") }
            guard let column = table[key] else {
                throw field.error(
                    "\(try file.text()) has no column '\(key)'; name its key, as in {file: customers.csv, column: id}")
            }
            values.formUnion((0..<column.count).lazy.compactMap { column.text($0) })
        }
        stated.append(
            Rule(
                condition: .references(values.sorted(), source: "'\(key)' of \(try file.text())"), columns: [name],
                line: field.line,
                onlyWarns: try Self.onlyWarns(mapping)))
    }

    /// Reads a rule across columns.
    package mutating func readRule(_ field: YAMLField) throws {
        let mapping = try YAMLMapping(field)
        let name = try mapping["name"]?.text()
        let onlyWarns = try Self.onlyWarns(mapping)
        _ = try mapping["description"]?.text()
        let found = try mapping.oneOf(["sql", "unique", "aggregate"])
        let perSplit = found?.key == "sql" ? nil : try mapping["per_split"]?.boolean()
        try mapping.rejectUnknownKeys()
        guard let (key, value) = found else {
            throw field.error(
                "a rule needs 'sql' or 'unique', as in {name: dates in order, sql: \"b >= a\"}, or 'aggregate'")
        }
        var rule: Rule
        if key != "unique" {
            let sql = try value.text()
            do {
                rule =
                    key == "sql"
                    ? Rule(condition: .sql(sql), columns: try RowExpression.columns(in: sql), line: field.line)
                    : Rule(
                        condition: .aggregate(sql, perSplit: perSplit == true),
                        columns: try AggregateExpression(sql).columns(), line: field.line)
            } catch {
                throw value.error(error.problem)
            }
            rule.name = name ?? sql
        } else {
            let columns = try value.texts()
            guard !columns.isEmpty else { throw value.expected("the columns that are unique together") }
            rule = Rule(condition: .unique(perSplit: perSplit == true), columns: columns, name: name, line: field.line)
        }
        guard rule.name == nil || !stated.contains(where: { $0.name == rule.name }) else {
            throw field.error("another rule has the same name; give each its own")
        }
        rule.onlyWarns = onlyWarns
        stated.append(rule)
    }

    private static func onlyWarns(_ mapping: YAMLMapping) throws -> Bool {
        guard let field = mapping["severity"] else { return false }
        let aliases: [String: Severity] = ["error": .fail, "warning": .warn]
        let severity: Severity = try aliases[field.text()] ?? field.choice("severity")
        return severity == .warn
    }

    /// Reads `0.05` or `5%`.
    private static func share(_ field: YAMLField) throws -> Double {
        guard let text = field.node.text, text.hasSuffix("%"),
            let percent = Double(text.dropLast().filter { $0 != " " }),
            (0...100).contains(percent)
        else { return try field.number(in: 0...1) }
        return percent / 100
    }

    private static func bounds(in mapping: YAMLMapping, _ limit: (YAMLField, _ isMax: Bool) throws -> Bounds.Limit)
        throws -> Bounds?
    {
        let min = try mapping["min"].map { try limit($0, false) }
        let max = try mapping["max"].map { try limit($0, true) }
        if let min, let max, min.value > max.value || min.isTime != max.isTime {
            throw mapping["max"]!.error("no value is from \(min.text) to \(max.text); correct min or max")
        }
        return min == nil && max == nil ? nil : Bounds(min: min, max: max)
    }

    /// Reads one whole number, or `min` and `max`.
    private static func counts(_ field: YAMLField) throws -> Bounds {
        guard field.members != nil else { return Bounds(min: try count(field, false), max: try count(field, true)) }
        let mapping = try YAMLMapping(field)
        let bounds = try bounds(in: mapping, count)
        try mapping.rejectUnknownKeys()
        guard let bounds else { throw field.expected("min or max, as in {min: 1}") }
        return bounds
    }

    private static func count(_ field: YAMLField, _: Bool) throws -> Bounds.Limit {
        let count = try field.integer(in: 0...1 << 53)
        return Bounds.Limit(value: Double(count), text: String(count))
    }

    /// A maximum without a time of day includes the whole day.
    private static func numberOrTime(_ field: YAMLField, _ isMax: Bool) throws -> Bounds.Limit {
        let text = try field.text()
        if let number = field.node.number { return Bounds.Limit(value: number, text: text) }
        let cells = Cells(texts: [text])
        guard cells.kinds[0].isTime else { throw field.expected("a number, or a date such as 2026-01-31") }
        let value = isMax && text.utf8.count == 10 ? (cells.number(0) + 86_400).nextDown : cells.number(0)
        return Bounds.Limit(value: value, text: text, isTime: true)
    }

    /// A number without a unit is for a column of numbers.
    private static func duration(_ field: YAMLField) throws -> Bounds.Limit {
        let text = try field.text()
        if field.node.number != nil { return Bounds.Limit(value: try field.positiveNumber(), text: text) }
        let amount = text.prefix { $0.isNumber || $0 == "." }
        let unit = String(text.dropFirst(amount.count).drop { $0 == " " })
        let singular = unit.count > 3 && unit.hasSuffix("s") ? String(unit.dropLast()) : unit
        guard let number = Double(amount), number > 0, let seconds = secondsByUnit[singular] else {
            throw field.expected("a duration in seconds, minutes, hours, days or weeks, such as '2 days'")
        }
        return Bounds.Limit(value: number * seconds, text: text, isTime: true)
    }

    private static func values(_ field: YAMLField) throws -> [String] {
        guard let elements = field.elements, !elements.isEmpty else {
            throw field.expected("a list of the allowed values, such as [basic, family]")
        }
        return try elements.map { try $0.text() }
    }

    private static func pattern(_ field: YAMLField) throws -> String {
        let pattern = try field.text()
        do {
            _ = try TextPattern(pattern)
        } catch {
            throw field.error(error.problem)
        }
        return pattern
    }
}
