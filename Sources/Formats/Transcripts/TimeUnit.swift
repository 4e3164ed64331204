/// What the numbers in a file count. The raw value is how many make a second.
enum TimeUnit: Double {
    case seconds = 1
    case milliseconds = 1000

    /// The unit of a file that states none: milliseconds if all times are whole numbers, and most texts would otherwise
    /// take a minute or more, and several seconds for each letter.
    init(of spans: [(start: Double, end: Double, text: String)]) {
        let areWhole = spans.allSatisfy { $0.start == $0.start.rounded() && $0.end == $0.end.rounded() }
        let slow = spans.count { $0.end - $0.start >= max(60, 3 * Double($0.text.unicodeScalars.count)) }
        self = areWhole && slow > 0 && 2 * slow >= spans.count ? .milliseconds : .seconds
    }
}
