internal import GRDBSQLite
internal import QuorumCore
internal import TableIO

/// An SQLite condition on aggregates of a table, such as `avg(price) < 50`.
package struct AggregateExpression {
    package struct Outcome {
        /// False also if the condition is null, as the mean of no values is.
        package let holds: Bool
        /// Each aggregate as it is written, with its value.
        package let figures: [(call: String, value: String?)]
    }

    /// Why the condition would say nothing about the data.
    package enum Obstacle: Error {
        case mixedColumn(String)
        case otherType(call: String, literal: String)
        /// It ended in an error, or took too much work.
        case error
    }

    private static let functions: Set = ["avg", "count", "max", "min", "sum", "total"]

    private let sql: String
    private let tokens: [Substring]
    private var calls: [Range<String.Index>] = []

    package init(_ sql: String) {
        self.sql = sql
        tokens = SQLTokens.of(sql)
        var index = 0
        while index < tokens.count {
            // With several arguments, min and max are about one row.
            if Self.functions.contains(tokens[index].lowercased()), let call = brackets(at: index + 1), !call.hasComma {
                let hasFilter = tokens.dropFirst(call.end + 1).first?.lowercased() == "filter"
                let end = (hasFilter ? brackets(at: call.end + 2)?.end : nil) ?? call.end
                calls.append(tokens[index].startIndex..<tokens[end].endIndex)
                index = end
            }
            index += 1
        }
    }

    /// Validates the expression, and returns the columns that it names.
    func columns() throws(RuleError) -> [String] {
        guard
            !tokens.contains(where: { ["select", "values", "over", ";", "?", ":", "@", "$"].contains($0.lowercased()) })
        else {
            throw Self.invalid("subqueries, windows and parameters are not allowed")
        }
        let columns = try RuleDatabase.columns(
            in: sql, statement: "SELECT NOT (\(sql)\n) FROM cells", invalid: Self.invalid)
        guard !columns.isEmpty else {
            throw Self.invalid("it names no column, and the key 'rows' limits the number of rows")
        }
        // SQLite would take such a column from any one row.
        let starts = [sql.startIndex] + calls.map(\.upperBound)
        let rest = zip(starts, calls.map(\.lowerBound) + [sql.endIndex]).map { sql[$0..<$1] }.joined(separator: " 0 ")
        if let bare = try RuleDatabase.columns(
            in: sql, statement: "SELECT 1 FROM cells WHERE \(rest)\n", invalid: Self.invalid
        ).first {
            throw Self.invalid("'\(bare)' stands outside an aggregate")
        }
        guard rest.contains(#/[<>=]|\b(?i:between|in|is|like|glob)\b/#) else {
            throw Self.invalid("it compares nothing")
        }
        if let problem = MisleadingSQL.problem(in: sql) { throw RuleError(problem: problem) }
        _ = try database(tables: 1, of: columns)
        return columns
    }

    /// Tests the rows of some tables together.
    package func outcome(on tables: [[(cells: Cells, areReals: Bool)]], columns: [String]) -> Result<Outcome, Obstacle>
    {
        for (name, column) in tables.flatMap({ zip(columns, $0) }) where isCalculated(name) {
            let counts = KindCounts(column.cells)
            if counts[.text] > 0, counts[.integer, .real, .date, .timestamp] > 0 { return .failure(.mixedColumn(name)) }
        }
        guard let database = try? database(tables: tables.count, of: columns) else { return .failure(.error) }
        return database.showing(tables) { [statement = database.statement] in
            guard sqlite3_step(statement) == SQLITE_ROW, !database.tables.contains(where: { $0.pointee.exceedsLimit })
            else { return .failure(.error) }
            for (call, index) in zip(calls, Int32(1)...) {
                let type = sqlite3_column_type(statement, index)
                if type != SQLITE_NULL, type != SQLITE_BLOB, let literal = literal(comparedWith: call),
                    (literal.first == "'") != (type == SQLITE_TEXT)
                {
                    return .failure(.otherType(call: String(sql[call]), literal: String(literal)))
                }
            }
            let figures = zip(calls, Int32(1)...).map {
                (String(sql[$0]), sqlite3_column_text(statement, $1).map { String(cString: $0) })
            }
            return .success(Outcome(holds: sqlite3_column_int(statement, 0) == 1, figures: figures))
        }
    }

    /// Prepares a query for whether the condition holds, and for the value of each aggregate.
    private func database(tables: Int, of columns: [String]) throws(RuleError) -> RuleDatabase {
        // A share such as `sum(a > 0) / count(*)` would otherwise be rounded down to 0.
        var translator = RuleTranslator(columns: columns, dividesExactly: true)
        var results = ["(\(try translator.translate(sql))) IS TRUE"]
        for call in calls { results.append(try translator.translate(String(sql[call]))) }
        return try RuleDatabase(tables: tables, of: columns, translator: translator) {
            "SELECT \(results.joined(separator: ", ")) FROM (\($0))"
        }
    }

    /// Whether an aggregate other than `count` reads a column.
    private func isCalculated(_ column: String) -> Bool {
        calls.map { sql[$0].lowercased() }.contains { call in
            !call.hasPrefix("count")
                && SQLTokens.of(call).contains {
                    $0.filter { !"\"`[]".contains($0) } == column.lowercased()
                }
        }
    }

    /// The number or text on the other side of a comparison with an aggregate.
    private func literal(comparedWith call: Range<String.Index>) -> Substring? {
        let sides = [
            tokens.filter { $0.startIndex >= call.upperBound },
            tokens.filter { $0.endIndex <= call.lowerBound }.reversed(),
        ]
        return sides.first { side in
            side.count > 1 && ("<>=!".contains(side[0].first!) || side[0].lowercased() == "between")
                && (side[1].first == "'" || side[1].first!.isNumber)
        }?[1]
    }

    /// The token that closes the bracket at an index, and whether a comma stands directly inside.
    private func brackets(at start: Int) -> (end: Int, hasComma: Bool)? {
        guard tokens.dropFirst(start).first == "(" else { return nil }
        var depth = 0
        var hasComma = false
        for index in start..<tokens.count {
            depth += tokens[index] == "(" ? 1 : tokens[index] == ")" ? -1 : 0
            hasComma = hasComma || depth == 1 && tokens[index] == ","
            if depth == 0 { return (index, hasComma) }
        }
        return nil
    }

    private static func invalid(_ problem: String) -> RuleError {
        RuleError(
            problem: "\(problem); write a condition on avg, count, max, min, sum or total, such as \"avg(price) < 50\"")
    }
}
