internal import QuorumCore

/// Parses an expression that SQLite has accepted, and that has no subquery: https://sqlite.org/lang_expr.html
struct SQLParser {
    /// How tightly operators bind, from the least to the most.
    private enum Precedence: Comparable {
        case none, or, and, not, equality, ordering, bitwise, sum, product, concatenation, collation, sign

        init(ofInfix token: String) {
            self =
                switch token {
                case "OR": .or
                case "AND": .and
                case "=", "==", "!=", "<>", "IS", "IN", "BETWEEN", "LIKE", "GLOB", "ISNULL", "NOTNULL", "NOT": .equality
                case "<", "<=", ">", ">=": .ordering
                case "&", "|", "<<", ">>": .bitwise
                case "+", "-": .sum
                case "*", "/", "%": .product
                case "||", "->", "->>": .concatenation
                case "COLLATE": .collation
                default: .none
                }
        }
    }

    private var tokens: ArraySlice<Substring>

    static func parse(_ sql: String) throws(RuleError) -> SQLNode {
        var parser = SQLParser(tokens: SQLTokens.of(sql)[...])
        let node = try parser.expression()
        guard parser.tokens.isEmpty else { throw parser.unexpectedToken }
        return node
    }

    /// Reads an operand, and the operators after it that bind more tightly than `limit`.
    private mutating func expression(above limit: Precedence = .none) throws(RuleError) -> SQLNode {
        var node = try operand()
        while let token = tokens.first?.uppercased(), case let precedence = Precedence(ofInfix: token),
            precedence > limit
        {
            tokens.removeFirst()
            node = try operation(token, on: node, precedence)
        }
        return node
    }

    private mutating func operation(_ token: String, on left: SQLNode, _ precedence: Precedence) throws(RuleError)
        -> SQLNode
    {
        let isNegated = token == "NOT"
        let name = isNegated ? try next().uppercased() : token
        switch name {
        case "COLLATE": return .collate(left, try next())
        case "ISNULL", "NOTNULL": return .postfix(left, name)
        case "NULL": return .postfix(left, "NOTNULL")
        case "IN":
            try expect("(")
            return .among(left, try list(), isNegated: isNegated)
        case "BETWEEN":
            let low = try expression(above: .and)
            try expect("AND")
            return .between(left, low: low, high: try expression(above: precedence), isNegated: isNegated)
        case "LIKE", "GLOB":
            let pattern = try expression(above: precedence)
            let escape = skip("ESCAPE") ? try expression(above: precedence) : nil
            return .match(left, isNegated ? "NOT " + name : name, pattern: pattern, escape: escape)
        case "IS":
            var differs = skip("NOT")
            if skip("DISTINCT") {
                try expect("FROM")
                differs.toggle()
            }
            return .binary(left, differs ? "IS NOT" : "IS", try expression(above: precedence))
        case _ where isNegated: throw unexpectedToken
        default: return .binary(left, ["==": "=", "<>": "!="][name] ?? name, try expression(above: precedence))
        }
    }

    private mutating func operand() throws(RuleError) -> SQLNode {
        let token = try next()
        switch token.uppercased() {
        case "NOT": return .prefix("NOT", try expression(above: .not))
        case "-", "+", "~": return .prefix(token, try expression(above: .sign))
        case "(": return .brackets(try list())
        case "CASE": return try choice()
        case "CAST" where skip("("): return try cast()
        case _ where token.utf8.first == UInt8(ascii: "'"): return .text(token)
        case _ where SQLTokens.isNumber(token): return .number(token)
        default: return skip("(") ? try call(SQLTokens.unquoted(token).lowercased()) : .name(token)
        }
    }

    private mutating func choice() throws(RuleError) -> SQLNode {
        let subject = tokens.first?.uppercased() == "WHEN" ? nil : try expression()
        var branches: [(when: SQLNode, then: SQLNode)] = []
        while skip("WHEN") {
            let condition = try expression()
            try expect("THEN")
            branches.append((condition, try expression()))
        }
        let otherwise = skip("ELSE") ? try expression() : nil
        try expect("END")
        return .choice(subject: subject, branches: branches, otherwise: otherwise)
    }

    private mutating func cast() throws(RuleError) -> SQLNode {
        let value = try expression()
        try expect("AS")
        var words: [String] = []
        while !skip(")") {
            // SQLite ignores a size, as in `DECIMAL(10, 2)`.
            if skip("(") { _ = try list() } else { words.append(try next().uppercased()) }
        }
        return .cast(value, type: words.joined(separator: " "))
    }

    private mutating func call(_ function: String) throws(RuleError) -> SQLNode {
        var call = SQLNode.Call(function: function)
        call.isDistinct = !skip("ALL") && skip("DISTINCT")
        // `count(*)` is the same as `count()`.
        _ = skip("*")
        call.arguments = try list()
        if skip("FILTER") {
            try expect("(")
            try expect("WHERE")
            call.filter = try expression()
            try expect(")")
        }
        return .call(call)
    }

    /// Reads expressions between commas, and the closing bracket.
    private mutating func list() throws(RuleError) -> [SQLNode] {
        guard !skip(")") else { return [] }
        var nodes = [try expression()]
        while skip(",") { nodes.append(try expression()) }
        try expect(")")
        return nodes
    }

    private mutating func next() throws(RuleError) -> String {
        guard let token = tokens.popFirst() else { throw unexpectedToken }
        return String(token)
    }

    private mutating func skip(_ token: String) -> Bool {
        guard tokens.first?.uppercased() == token else { return false }
        tokens.removeFirst()
        return true
    }

    private mutating func expect(_ token: String) throws(RuleError) {
        guard skip(token) else { throw unexpectedToken }
    }

    private var unexpectedToken: RuleError {
        RuleError(problem: "near \"\(tokens.first ?? "")\": syntax error; write a single expression")
    }
}
