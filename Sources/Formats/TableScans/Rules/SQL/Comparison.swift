/// A comparison operator of rules, as the set of orders for which it is true. It is passed to SQLite as an integer.
struct Comparison: OptionSet {
    let rawValue: Int

    private static let less = Comparison(.less)
    private static let equal = Comparison(.equal)
    private static let greater = Comparison(.greater)
    private static let different = Comparison(.different)
    private static let incomparable = Comparison(.incomparable)
    /// Null is a value like any other, as it is for `IS`.
    private static let comparesNulls = Comparison(rawValue: 1 << 5)
    /// The rule itself names a word. That word differs from every number, and is ordered against a time as text.
    static let namesWord = Comparison(rawValue: 1 << 6)

    static let bySymbol: [String: Comparison] = [
        "<": less, "<=": [less, equal], "=": equal, ">=": [greater, equal], ">": greater,
        "!=": [less, greater, different],
        "IS": [equal, comparesNulls], "IS NOT": [less, greater, different, incomparable, comparesNulls],
    ]

    /// Returns nil if the result is null.
    @inline(__always)
    func holds(_ a: RuleValue, _ b: RuleValue) -> Bool? {
        switch (a, b) {
        case (.null, .null): return contains(.comparesNulls) ? contains(.equal) : nil
        case (.null, _), (_, .null): return contains(.comparesNulls) ? contains(.different) : nil
        default: break
        }
        let order = a.order(b)
        guard contains(.namesWord), order == .different || order == .incomparable else {
            return contains(Comparison(order))
        }
        guard case (.text(let a), .text(let b)) = (a, b) else { return contains(.different) }
        return contains(Comparison(RuleValue.order(ofBytes: a, b)))
    }
}

extension Comparison {
    private init(_ order: RuleValue.Order) { self.init(rawValue: 1 << order.rawValue) }
}
