internal import QuorumCore

/// Translates the expressions of a rule into the SQL that evaluates them, which calls `RuleFunctions`.
///
/// SQLite alone would compare times as text, take any word for larger than any number, and round in binary.
struct RuleTranslator {
    /// What an expression's value is used as.
    private enum Use {
        case value
        /// The argument of a text function. A column is then its cell as the file has it.
        case text
        /// The argument of a date function. `||` then joins times in ISO 8601, however the file has them.
        case time
        /// The argument of `round`, whose sums are decimal.
        case rounded
    }

    private static let textFunctions: Set = [
        "concat", "concat_ws", "glob", "group_concat", "hex", "instr", "length", "like", "lower", "ltrim",
        "octet_length", "replace", "rtrim", "soundex", "string_agg", "trim", "unicode", "upper",
    ]
    private static let dateFunctions: Set = ["date", "datetime", "julianday", "strftime", "time", "unixepoch"]
    /// The modifiers of date functions whose effect depends on how the time is written.
    private static let formModifiers: Set = ["julianday", "unixepoch", "utc"]
    private static let numberFunctions: Set = [
        "abs", "acos", "acosh", "asin", "asinh", "atan", "atan2", "atanh", "ceil", "ceiling", "cos", "cosh", "degrees",
        "exp", "floor", "ln", "log", "log10", "log2", "mod", "pow", "power", "radians", "round", "sign", "sin", "sinh",
        "sqrt", "tan", "tanh", "trunc",
    ]
    private static let arithmeticOperators: Set = ["+", "-", "*", "/", "%", "&", "|", "<<", ">>"]
    /// The most arguments that every version of SQLite allows.
    private static let maxArguments = 100
    /// `BETWEEN`, `IN` and `CASE` repeat their operand, so nesting them multiplies the size of the translation.
    private static let maxNodes = 50_000

    private let columns: [String]
    /// Whether `/` keeps the fraction between integers too.
    private let dividesExactly: Bool
    private var nodeCount = 0
    private var calculationCount = 0
    /// The indices of the columns that are read as text. In the table, those texts follow the values of all columns.
    private(set) var textColumns: [Int] = []
    /// Each format and modifier that is passed to a date function, with a call that is null if SQLite does not know it.
    private(set) var dateOptions: [(text: String, trial: String)] = []

    init(columns: [String], dividesExactly: Bool = false) {
        self.columns = columns.map(Self.folded)
        self.dividesExactly = dividesExactly
    }

    /// Returns an expression over the columns `c0, c1, …` of a `CellTable`.
    mutating func translate(_ expression: String) throws(RuleError) -> String {
        let translation = sql(try SQLParser.parse(expression))
        guard nodeCount <= Self.maxNodes else {
            throw RuleError(problem: "it is nested too deeply; divide it into several rules")
        }
        return translation
    }

    /// Brackets are added only where an operator is replaced, because SQLite limits their depth.
    private mutating func sql(_ node: SQLNode, as use: Use = .value) -> String {
        nodeCount += 1
        guard nodeCount <= Self.maxNodes else { return "" }
        if Self.isCalculation(node) {
            calculationCount += 1
            let number = calculationCount
            let result = "rule_result(\(number), \(calculation(node, number: number, isRounded: use == .rounded)))"
            return use == .text ? "rule_text(\(result))" : result
        }
        switch node {
        case .text(let token): return token
        case .number(let token):
            // Cells and literals must be parsed alike, to the last bit.
            let isDecimal = token.contains(".") && !token.contains("_")
            return isDecimal && use != .text ? "rule_number('\(token)')" : token
        case .name(let token): return column(token, isText: use == .text) ?? token
        case .brackets(let nodes): return "(\(list(nodes, as: use)))"
        case .prefix(let symbol, let operand): return "\(symbol) \(sql(operand, as: symbol == "+" ? use : .value))"
        case .postfix(let operand, let test): return "\(sql(operand)) \(test)"
        case .collate(let operand, let name): return "\(sql(operand, as: use)) COLLATE \(name)"
        case .binary(let left, let symbol, let right):
            if Comparison.bySymbol[symbol] != nil { return comparison(left, symbol, right) }
            let operands: Use = symbol != "||" ? .value : use == .time ? .time : .text
            return "\(sql(left, as: operands)) \(symbol) \(sql(right, as: operands))"
        case .match(let subject, let symbol, let pattern, let escape):
            return "\(sql(subject, as: .text)) \(symbol) \(sql(pattern, as: .text))"
                + (escape.map { " ESCAPE " + sql($0) } ?? "")
        case .between(let subject, let low, let high, let isNegated):
            return isNegated
                ? "(\(comparison(subject, "<", low)) OR \(comparison(subject, ">", high)))"
                : "(\(comparison(subject, ">=", low)) AND \(comparison(subject, "<=", high)))"
        case .among(let subject, let values, let isNegated):
            return isNegated ? absence(of: subject, from: values) : presence(of: subject, in: values)
        case .choice(let subject, let branches, let otherwise):
            var parts = ["CASE"]
            for (when, then) in branches {
                parts += ["WHEN", subject.map { comparison($0, "=", when) } ?? sql(when), "THEN", sql(then, as: use)]
            }
            if let otherwise { parts += ["ELSE", sql(otherwise, as: use)] }
            return (parts + ["END"]).joined(separator: " ")
        case .cast(let operand, let type):
            let isText = !type.contains("INT") && ["CHAR", "CLOB", "TEXT"].contains { type.contains($0) }
            let cast = "CAST(\(sql(operand, as: isText ? .text : .value)) AS \(type))"
            return use == .text && !isText ? "rule_text(\(cast))" : cast
        case .call(let call): return self.call(call, as: use)
        }
    }

    private mutating func list(_ nodes: some Sequence<SQLNode>, as use: Use = .value) -> String {
        nodes.map { sql($0, as: use) }.joined(separator: ", ")
    }

    /// Returns the table's name for a column, or nil if the token names none.
    private mutating func column(_ token: String, isText: Bool) -> String? {
        guard token.uppercased() != "NULL", let index = columns.firstIndex(of: Self.folded(SQLTokens.unquoted(token)))
        else { return nil }
        guard isText else { return "c\(index)" }
        if !textColumns.contains(index) { textColumns.append(index) }
        return "c\(columns.count + textColumns.firstIndex(of: index)!)"
    }

    /// SQLite ignores the case of ASCII letters in names.
    private static func folded(_ name: String) -> String {
        String(decoding: name.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }, as: UTF8.self)
    }

    // MARK: Comparisons

    private mutating func comparison(_ left: SQLNode, _ symbol: String, _ right: SQLNode) -> String {
        if left.elements.count > 1, left.elements.count == right.elements.count {
            return comparison(ofRows: left.elements, symbol, right.elements)
        }
        if symbol.hasPrefix("IS") && right.isKeyword || left.hasCollation || right.hasCollation {
            return "(\(sql(left)) \(symbol) \(sql(right)))"
        }
        let namesWord = [left, right].contains { $0.literalText.map(RuleValue.isWord) ?? false }
        let comparison = Comparison.bySymbol[symbol]!.union(namesWord ? .namesWord : [])
        return "rule_compare(\(sql(left)), \(sql(right)), \(comparison.rawValue))"
    }

    /// Row values are equal if all their elements are, and are ordered by the first elements that differ.
    private mutating func comparison(ofRows left: [SQLNode], _ symbol: String, _ right: [SQLNode]) -> String {
        if let joint = ["=": " AND ", "IS": " AND ", "!=": " OR ", "IS NOT": " OR "][symbol] {
            return "(\(zip(left, right).map { comparison($0, symbol, $1) }.joined(separator: joint)))"
        }
        let first = comparison(left[0], String(symbol.prefix(1)), right[0])
        let rest = comparison(.brackets(Array(left.dropFirst())), symbol, .brackets(Array(right.dropFirst())))
        return "(\(first) OR \(comparison(left[0], "=", right[0])) AND \(rest))"
    }

    /// Means `subject = value OR …`, but keeps SQLite's `IN`, which looks a value up in a long list at once.
    private mutating func presence(of subject: SQLNode, in values: [SQLNode]) -> String {
        if subject.elements.count > 1, !values.isEmpty {
            return "(\(values.map { comparison(subject, "=", $0) }.joined(separator: " OR ")))"
        }
        if subject.hasCollation { return "(\(sql(subject)) IN (\(list(values))))" }
        // A text may spell a number on either side.
        var tests = ["(\(sql(subject))) COLLATE rule_order IN (\(list(values)))"]
        if case let numbers = values.filter({ $0.literalText == nil }), !numbers.isEmpty {
            tests.append("rule_number(\(sql(subject))) IN (\(list(numbers)))")
        }
        let texts = values.filter { !$0.isLiteralNumber && $0.literalText.map(RuleValue.isWord) != true }
        if !texts.isEmpty {
            let numbers = texts.map { "rule_number(\(sql($0)))" }
            tests.append("(\(sql(subject))) IN (\(numbers.joined(separator: ", ")))")
        }
        return "(\(tests.joined(separator: " OR ")))"
    }

    /// Means `subject != value AND …`, which is false for a word and a number. One literal number stands for all.
    private mutating func absence(of subject: SQLNode, from values: [SQLNode]) -> String {
        let others = values.filter { $0.literalText == nil && !$0.isLiteralNumber }
        let tests = (others + values.filter(\.isLiteralNumber).prefix(1)).map { comparison(subject, "!=", $0) }
        return "(\((["NOT " + presence(of: subject, in: values)] + tests).joined(separator: " AND ")))"
    }

    // MARK: Calculations

    private static func isCalculation(_ node: SQLNode) -> Bool {
        switch node {
        case .binary(_, let symbol, _): arithmeticOperators.contains(symbol)
        case .prefix(let symbol, _): symbol == "~" || symbol == "-" && !node.isLiteralNumber
        case .call(let call): numberFunctions.contains(call.function)
        default: false
        }
    }

    /// Translates a part of the calculation with this number.
    private mutating func calculation(_ node: SQLNode, number: Int, isRounded: Bool) -> String {
        func part(_ node: SQLNode, isRounded: Bool = isRounded) -> String {
            calculation(node, number: number, isRounded: isRounded)
        }
        guard Self.isCalculation(node.unwrapped) else {
            let operand = sql(node, as: isRounded ? .rounded : .value)
            return node.isLiteralNumber ? operand : "rule_operand(\(number), \(operand))"
        }
        if isRounded, case let terms = Self.terms(of: node), (2...Self.maxArguments).contains(terms.count) {
            let signed = terms.map { $0.isSubtracted ? "- (\(part($0.node)))" : part($0.node) }
            return "rule_add(\(signed.joined(separator: ", ")))"
        }
        switch node {
        case .binary(let left, let symbol, let right):
            return "\(part(left)) \(symbol == "/" && dividesExactly ? "* 1.0 /" : symbol) \(part(right))"
        case .prefix(let symbol, let operand): return "\(symbol) \(part(operand))"
        case .call(let call):
            let rounds = call.function == "round"
            let arguments = call.arguments.map { part($0, isRounded: isRounded || rounds) }
            return "\(rounds ? "rule_round" : call.function)(\(arguments.joined(separator: ", ")))"
        default: return "(\(part(node.unwrapped)))"
        }
    }

    /// Returns the terms of `a + b - c`, or the expression itself if it is no sum.
    private static func terms(of node: SQLNode) -> [(node: SQLNode, isSubtracted: Bool)] {
        guard case .binary(let left, let symbol, let right) = node, symbol == "+" || symbol == "-" else {
            return [(node, false)]
        }
        return terms(of: left) + [(right, symbol == "-")]
    }

    // MARK: Other functions

    private mutating func call(_ call: SQLNode.Call, as use: Use) -> String {
        let nodes = call.arguments
        var function = call.function
        var arguments: String
        var mayBeReal = false
        switch function {
        case "nullif":
            return "iif(\(comparison(nodes[0], "=", nodes[1])), NULL, \(sql(nodes[0], as: use)))"
        case "coalesce", "ifnull": arguments = list(nodes, as: use)
        case "iif" where nodes.count == 3: arguments = "\(sql(nodes[0])), \(list(nodes[1...], as: use))"
        case "substr", "substring": arguments = "\(sql(nodes[0], as: .text)), \(list(nodes[1...]))"
        case _ where Self.textFunctions.contains(function): arguments = list(nodes, as: .text)
        case _ where Self.dateFunctions.contains(function):
            arguments = dateArguments(of: call)
            mayBeReal = function == "julianday"
        default:
            arguments = list(nodes)
            mayBeReal = true
            let isExtreme = function == "min" || function == "max"
            if ["avg", "sum", "total"].contains(function) {
                function = "rule_" + function
            } else if (isExtreme || call.isDistinct) && !nodes.contains(where: \.hasCollation) {
                if nodes.count > 1 {
                    function = "rule_" + function
                } else {
                    arguments = "(\(arguments)) COLLATE rule_order"
                }
            }
        }
        let filter = call.filter.map { " FILTER (WHERE \(sql($0)))" } ?? ""
        let result = "\(function)(\(call.isDistinct ? "DISTINCT " : "")\(arguments))\(filter)"
        return use == .text && mayBeReal ? "rule_text(\(result))" : result
    }

    private mutating func dateArguments(of call: SQLNode.Call) -> String {
        let timeIndex = call.function == "strftime" ? 1 : 0
        let needsOwnForm = call.arguments.contains { Self.formModifiers.contains($0.literalText?.lowercased() ?? "") }
        return call.arguments.enumerated().map { index, node in
            guard index != timeIndex else { return needsOwnForm ? sql(node) : "rule_time(\(sql(node, as: .time)))" }
            let option = sql(node)
            if let text = node.literalText {
                dateOptions.append(
                    (text, index < timeIndex ? "strftime(\(option), 2460000)" : "date(2460000, \(option))"))
            }
            return option
        }.joined(separator: ", ")
    }
}
