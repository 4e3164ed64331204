internal import QuorumCore

/// Imported columns, whose values are texts, numbers or Booleans in the JSON of `chunk c`.
extension TaskQuery {
    /// The value of an imported column, or null. On PostgreSQL, its type is `JSONB`.
    mutating func value(ofColumn name: String) -> String {
        join(.chunk)
        guard dialect.isSQLite else {
            // This sorts as SQLite does: truth values among the numbers, and all else after them as texts, byte by
            // byte.
            return """
                (SELECT CASE json_typeof(m.v) WHEN 'number' THEN jsonb_build_array(0, m.v)
                    WHEN 'boolean' THEN jsonb_build_array(0, CAST(CAST(m.v #>> '{}' AS BOOLEAN) AS INTEGER))
                    ELSE jsonb_build_array(1, encode(convert_to(m.v #>> '{}', 'UTF8'), 'hex')) END
                 FROM (SELECT \(dialect.metadata) -> CAST(\(bind(name)) AS TEXT) AS v OFFSET 0) m
                 WHERE json_typeof(m.v) <> 'null')
                """
        }
        // SQLite's JSON paths have no escapes.
        guard name.jsonLiteral.utf8.count == name.utf8.count + 2 else {
            return "(SELECT m.value FROM \(dialect.metadataMembers) m WHERE m.key = \(bind(name)))"
        }
        return "json_extract(\(dialect.metadata), \(bind("$.\"\(name)\"")))"
    }

    mutating func requireColumn(_ column: TaskFilter.Column) {
        join(.chunk)
        let isAsText = column.comparison == .contains
        let value = isAsText ? dialect.importedValue(of: bind(column.name)) : value(ofColumn: column.name)
        let number = Self.number(column.value)
        switch column.comparison {
        case .contains:
            require(anyOf([value], contains: column.value))
        case .equals:
            var candidates = [SQLValue.text(column.value), number].compactMap { $0 }.map { bindJSON($0) }
            if let truth = Bool(column.value) { candidates.append(bindJSON(.integer(truth ? 1 : 0))) }
            require("\(value) IN (\(candidates.joined(separator: ", ")))")
        case .min, .max:
            let bound = bindJSON(number ?? .text(column.value))
            let isMin = column.comparison == .min
            if dialect.isSQLite {
                // SQLite sorts all numbers before all texts, and all texts before blobs.
                let (lowest, highest) = number == nil ? ("''", "x''") : ("-9e999", "9e999")
                require("\(value) BETWEEN \(isMin ? bound : lowest) AND \(isMin ? highest : bound)")
            } else {
                require("\(value) -> 0 = \(bound) -> 0 AND \(value) \(isMin ? ">=" : "<=") \(bound)")
            }
        }
    }

    /// Binds a value so that it can be compared with `value(ofColumn:)`.
    private mutating func bindJSON(_ value: SQLValue) -> String {
        if dialect.isSQLite { return bind(value) }
        let json =
            if case .text(let text) = value { "[1,\"\(text.utf8.hexadecimal)\"]" } else {
                "[0,\(value.stringValue ?? "0")]"
            }
        return "CAST(\(bind(json)) AS JSONB)"
    }

    private static func number(_ text: String) -> SQLValue? {
        if let integer = Int64(text) { return .integer(integer) }
        return Double(text).flatMap { $0.isFinite ? .real($0) : nil }
    }
}
