/// Formats numbers for reports, independently of the locale.
enum Wording {
    /// `12,345`
    static func count(_ value: Int) -> String {
        let digits = Array(String(value.magnitude).utf8)
        var text: [UInt8] = []
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.count - index) % 3 == 0 { text.append(UInt8(ascii: ",")) }
            text.append(digit)
        }
        return (value < 0 ? "-" : "") + String(decoding: text, as: UTF8.self)
    }

    /// `1 row`, `2 rows`
    static func count(_ value: Int, _ noun: String) -> String { "\(count(value)) \(noun)\(value == 1 ? "" : "s")" }

    /// `'a', 'b' and 'c'`, or the first few names and the number of the others.
    static func list(_ names: [String], limit: Int = 5) -> String {
        let shown = names.prefix(limit).map { "'\($0)'" } + (names.count > limit ? ["\(names.count - limit) more"] : [])
        return series(shown)
    }

    /// About seven digits, and no decimals for a whole number.
    static func number(_ value: Double) -> String { Int(exactly: value).map(String.init) ?? "\(Float(value))" }

    /// `a, b and c`
    static func series(_ items: [String]) -> String {
        items.count < 2 ? items.joined() : items.dropLast().joined(separator: ", ") + " and " + items.last!
    }

    /// Returns a summary suffix that states the sample size, or an empty string if all the data was used.
    static func sampleSuffix(_ taken: Int, of all: Int, _ noun: String) -> String {
        taken < all ? " (a sample of \(count(taken)) of \(count(all, noun)))" : ""
    }

    /// Returns a summary suffix that states that only the first items were compared, or an empty string if all were.
    static func truncationSuffix(_ taken: Int, of all: Int, _ noun: String) -> String {
        taken < all ? "; only the first \(count(taken)) of \(count(all, noun)) were compared" : ""
    }

    /// Formats a number with a fixed number of decimal places. NaN becomes a dash.
    static func decimal(_ value: Double, _ places: Int = 3) -> String {
        guard !value.isNaN else { return "–" }
        guard value.isFinite else { return value < 0 ? "-∞" : "∞" }
        guard value.magnitude < 1e12 else { return "\(value)" }
        var scale = 1.0
        for _ in 0..<places { scale *= 10 }
        let scaled = Int((value.magnitude * scale).rounded())
        let whole = scaled / Int(scale)
        let rest = String(scaled % Int(scale))
        let fraction = String(repeating: "0", count: max(0, places - rest.count)) + rest
        return (value < 0 && scaled > 0 ? "-" : "") + count(whole) + (places > 0 ? "." + fraction : "")
    }

    static func decimal(_ value: Double?, _ places: Int = 3) -> String {
        value.map { decimal($0, places) } ?? "–"
    }

    /// A p-value: `0.0312`, `< 0.0001`.
    static func pValue(_ value: Double?) -> String {
        guard let value, value < 0.0001 else { return decimal(value, 4) }
        return "< 0.0001"
    }

    /// `7.9 %`
    static func percent(_ part: Int, of whole: Int) -> String {
        whole == 0 ? "–" : percent(Double(part) / Double(whole))
    }

    static func percent(_ fraction: Double) -> String { decimal(fraction * 100, 1) + " %" }
}
