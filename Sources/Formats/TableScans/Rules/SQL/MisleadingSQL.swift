internal import QuorumCore

/// Finds expressions that SQLite accepts, but that do not mean what they would in Python or in prose.
enum MisleadingSQL {
    /// The operators of one condition so far, apart from those in brackets.
    private struct Condition {
        var orderings = 0
        var equalities = 0
        var hasBitwiseAfterComparison = false
        /// Whether it is an element of the list after `IN`.
        var isInList = false
    }

    private static let orderings: Set = ["<", "<=", ">", ">="]
    private static let equalities: Set = ["=", "==", "!=", "<>"]
    private static let boundaries: Set = ["AND", "OR", "CASE", "WHEN", "THEN", "ELSE", "END", ","]
    /// Three numbers and two separators.
    private static let tokensPerDate = 5

    /// What is wrong with a valid expression and what to write instead, or nil.
    static func problem(in sql: String) -> Message? {
        let tokens = tokens(of: sql).map { $0.hasPrefix("'") ? String($0) : $0.uppercased() }
        var open = [Condition()]
        for (index, token) in tokens.enumerated() {
            let before = index > 0 ? tokens[index - 1] : ""
            let after = index + 1 < tokens.count ? tokens[index + 1] : ""
            let last = open.count - 1
            if let problem = problem(withOperand: token, between: before, after, isInList: open[last].isInList) {
                return problem
            }
            if token == "(" {
                open.append(Condition(isInList: before == "IN"))
            } else if token == ")", last > 0 {
                open.removeLast()
            } else if boundaries.contains(token) {
                open[last] = Condition(isInList: open[last].isInList)
            } else if ["&", "|", "||"].contains(token) {
                open[last].hasBitwiseAfterComparison = open[last].orderings + open[last].equalities > 0
            } else if isComparison(token) {
                guard !open[last].hasBitwiseAfterComparison else {
                    return "& and | bind more tightly than a comparison; join conditions with AND or OR"
                }
                // Equality binds less tightly, so `a > 0 = b > 0` compares two conditions.
                open[last].orderings = orderings.contains(token) ? open[last].orderings + 1 : 0
                open[last].equalities += equalities.contains(token) ? 1 : 0
                guard open[last].orderings < 2, open[last].equalities < 2 else {
                    return "a chained comparison compares the 0 or 1 of its first part; write a <= b AND b <= c"
                }
            }
        }
        return nil
    }

    private static func problem(withOperand token: String, between before: String, _ after: String, isInList: Bool)
        -> Message?
    {
        let isNullTest = before == "IS" || before == "NOT"
        if token == "NULL", !isNullTest, isComparison(before) || isComparison(after) || isInList {
            return "a comparison with NULL is never false; write IS NULL or IS NOT NULL"
        }
        if token == "~", after == "(", before.isEmpty || boundaries.contains(before) {
            return "~ inverts bits, so the result is always true; write NOT"
        }
        if isDate(token[...]) { return "\(token) without quotes is arithmetic; write a date as '2026-01-31'" }
        let isText = token.hasPrefix("'")
        if before == "OR", isText || token.first?.isNumber == true, ["", ")", "OR", "AND"].contains(after) {
            return "\(token) after OR is compared with nothing; write a IN (…), or repeat the comparison"
        }
        let date = token.dropFirst().dropLast().prefix { $0 != " " && $0 != "T" }
        let isOrdered = orderings.contains(before) || orderings.contains(after) || ["BETWEEN", "AND"].contains(before)
        if isText, isOrdered, isDate(date), date.wholeMatch(of: #/\d{4}-\d\d-\d\d/#) == nil {
            return "\(token) is not a date in ISO 8601; write it as '2026-01-31'"
        }
        return nil
    }

    private static func isComparison(_ token: String) -> Bool {
        orderings.contains(token) || equalities.contains(token)
    }

    private static func isDate(_ text: Substring) -> Bool {
        text.wholeMatch(of: #/(?:1[89]|2[01])\d\d[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.](?:1[89]|2[01])\d\d/#) != nil
    }

    /// Returns the tokens, in which what looks like a date is one token.
    private static func tokens(of sql: String) -> [Substring] {
        var rest = SQLTokens.of(sql)[...]
        var tokens: [Substring] = []
        while let first = rest.first {
            let date = sql[first.startIndex..<rest.prefix(tokensPerDate).last!.endIndex]
            let startsDate = SQLTokens.isNumber(first) && isDate(date)
            tokens.append(startsDate ? date : first)
            rest = rest.dropFirst(startsDate ? tokensPerDate : 1)
        }
        return tokens
    }
}
