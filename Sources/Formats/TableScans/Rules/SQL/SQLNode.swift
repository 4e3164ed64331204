/// The syntax tree of an SQLite expression. Operators are in upper case, and the names of functions in lower case.
indirect enum SQLNode {
    /// The token of a number or a text, with its quotes.
    case number(String)
    case text(String)
    /// The token of a column, a blob, or a keyword such as `NULL`.
    case name(String)
    /// An expression in brackets, or a row value if there are several.
    case brackets([SQLNode])
    case prefix(String, SQLNode)
    /// A test for null.
    case postfix(SQLNode, String)
    case collate(SQLNode, String)
    /// `IS DISTINCT FROM` is given as `IS NOT`, `==` as `=`, and `<>` as `!=`.
    case binary(SQLNode, String, SQLNode)
    /// `LIKE`, `GLOB`, or their negations.
    case match(SQLNode, String, pattern: SQLNode, escape: SQLNode?)
    case between(SQLNode, low: SQLNode, high: SQLNode, isNegated: Bool)
    case among(SQLNode, [SQLNode], isNegated: Bool)
    /// `CASE`.
    case choice(subject: SQLNode?, branches: [(when: SQLNode, then: SQLNode)], otherwise: SQLNode?)
    case cast(SQLNode, type: String)
    case call(Call)

    struct Call {
        let function: String
        var isDistinct = false
        var arguments: [SQLNode] = []
        var filter: SQLNode?
    }

    /// The expression without the brackets around it.
    var unwrapped: SQLNode {
        if case .brackets(let nodes) = self, nodes.count == 1 { nodes[0].unwrapped } else { self }
    }

    /// The elements of a row value, or else the expression itself.
    var elements: [SQLNode] {
        if case .brackets(let nodes) = unwrapped { nodes } else { [self] }
    }

    /// The content of a text that is written in the expression.
    var literalText: String? {
        if case .text(let token) = unwrapped { SQLTokens.unquoted(token) } else { nil }
    }

    var isLiteralNumber: Bool {
        switch unwrapped {
        case .number: true
        case .prefix("-", let operand): operand.isLiteralNumber
        default: false
        }
    }

    /// Whether this is `NULL`, `TRUE` or `FALSE`, which `IS` tests for in a way of its own.
    var isKeyword: Bool {
        if case .name(let token) = unwrapped { ["NULL", "TRUE", "FALSE"].contains(token.uppercased()) } else { false }
    }

    /// Whether `COLLATE` says how the expression is compared.
    var hasCollation: Bool {
        switch unwrapped {
        case .collate: true
        case .binary(let left, "||", let right): left.hasCollation || right.hasCollation
        case .call(let call): call.arguments.contains(where: \.hasCollation)
        default: false
        }
    }
}
