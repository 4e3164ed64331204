internal import QuorumCore

/// The arguments of a finding's messages. A page formats each figure again, in its reader's language.
extension Message.StringInterpolation {
    /// `12,345`
    mutating func appendInterpolation(count value: Int) { appendInterpolation(Wording.count(value), as: .figure) }

    /// `0.125`
    mutating func appendInterpolation(decimal value: Double?, _ places: Int = 3) {
        appendInterpolation(Wording.decimal(value, places), as: .figure)
    }

    /// `7.9 %`
    mutating func appendInterpolation(percent fraction: Double) {
        appendInterpolation(Wording.percent(fraction), as: .figure)
    }

    mutating func appendInterpolation(percent part: Int, of whole: Int) {
        appendInterpolation(Wording.percent(part, of: whole), as: .figure)
    }

    /// A label, value, character or file from the data. The text is masked for personal data, and shortened.
    mutating func appendInterpolation(subject text: String) { appendInterpolation(Excerpt.short(text), as: .subject) }

    /// `'a', 'b' and 'c'` for values from the data, or the first few and the number of the others.
    ///
    /// - Parameter total: The number of values, if `texts` has only the first.
    mutating func appendInterpolation(subjects texts: [String], of total: Int? = nil, limit: Int = 3) {
        let shown = texts.prefix(limit).map { Message("'\(subject: $0)'") }
        appendInterpolation(Message(series: shown, of: total ?? texts.count))
    }

    /// The same for the names of columns or splits.
    mutating func appendInterpolation(names: [String], limit: Int = 5) {
        appendInterpolation(Message(series: names.prefix(limit).map { Message("'\($0)'") }, of: names.count))
    }
}

extension Message {
    /// `a, b and c`, or `a, b and 7 more` if the items are the first of a larger total.
    init(series items: [Message], of total: Int? = nil) {
        let omitted = (total ?? items.count) - items.count
        if omitted > 0 {
            self = Message("\(items.joined(by: ", ")) and \(count: omitted) more")
        } else if items.count > 1 {
            self = Message("\(items.dropLast().joined(by: ", ")) and \(items.last!)")
        } else {
            self = items.joined(by: "")
        }
    }
}
