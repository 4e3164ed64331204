/// A word, or a longer segment such as a caption, with the seconds in which it is spoken.
package struct TimedText: Sendable, Hashable {
    /// The raw values are stored.
    package enum Kind: Int, Sendable {
        case word = 0
        /// A word of which only the middle is known.
        case estimatedWord = 1
        /// A caption or an utterance, whose words have no times of their own.
        case cue = 2
    }

    package let text: String
    package let start: Double
    package let end: Double
    package let kind: Kind

    package init(_ text: String, start: Double, end: Double, kind: Kind = .word) {
        self.text = text
        self.start = start
        self.end = max(start, end)
        self.kind = kind
    }

    package var middle: Double { (start + end) / 2 }

    package func moved(by seconds: Double) -> TimedText {
        TimedText(text, start: start + seconds, end: end + seconds, kind: kind)
    }

    package func clamped(to time: ClosedRange<Double>) -> TimedText {
        let own = (start...end).clamped(to: time)
        return TimedText(text, start: own.lowerBound, end: own.upperBound, kind: kind)
    }
}

/// What one file or model says about when the words of a chunk are spoken, in seconds of its source.
package struct Timing: Sendable, Hashable {
    package enum Origin: String, Sendable, CaseIterable {
        case file, model
    }

    package let origin: Origin
    /// In the order of their text.
    package let parts: [TimedText]

    package init(_ parts: [TimedText], from origin: Origin) {
        self.origin = origin
        self.parts = parts
    }
}
