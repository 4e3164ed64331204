/// The most that one cue of a caption file may hold. Limits that are nil have their defaults.
package struct CaptionLimits: Sendable, Hashable, Codable {
    package static let lineLengthRange = 10...200
    package static let linesRange = 1...4
    package static let secondsRange = 1.0...60.0
    /// The width of a line by default, which each of the default lengths divides.
    private static let defaultWidth = 1680

    /// In Unicode scalars, so that it holds however a player counts.
    private let maxLineLength: Int?
    private let maxLines: Int?
    private let maxCueSeconds: Double?

    /// - Precondition: Each is within its range.
    package init(maxLineLength: Int? = nil, maxLines: Int? = nil, maxCueSeconds: Double? = nil) {
        (self.maxLineLength, self.maxLines, self.maxCueSeconds) = (maxLineLength, maxLines, maxCueSeconds)
    }

    var lines: Int { maxLines ?? 2 }
    var milliseconds: Int { Int((maxCueSeconds ?? 7) * 1000) }
    var lineWidth: Int { maxLineLength ?? Self.defaultWidth }

    /// How much of `lineWidth` a text takes. By default, that depends on the script of each character.
    func width(of text: String) -> Int {
        guard maxLineLength == nil else { return text.unicodeScalars.count }
        return text.unicodeScalars.reduce(0) { $0 + Self.defaultWidth / Self.defaultLineLength(for: $1) }
    }

    private static func defaultLineLength(for scalar: Unicode.Scalar) -> Int {
        switch scalar.value {
        // Thai and Lao, Burmese, and Khmer.
        case 0x0E00...0x0EFF, 0x1000...0x109F, 0x1780...0x17FF: 35
        // The full-width characters of Chinese, Japanese and Korean.
        case 0x2E80...0x9FFF, 0xAC00...0xD7AF, 0xF900...0xFAFF, 0xFF01...0xFF60, 0x20000...0x3FFFF: 16
        default: 42
        }
    }
}
