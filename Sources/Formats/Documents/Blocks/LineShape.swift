/// How a line begins and ends, which tells whether a sentence runs on into the next.
struct LineShape {
    /// In columns of a fixed-width font.
    private(set) var width = 0
    private(set) var firstWordWidth = 0
    let startsLowercase: Bool
    /// Whether it starts with a capital, without being all in capitals.
    let startsCapitalised: Bool
    let startsWithBullet: Bool
    let endsSentence: Bool
    /// Whether it ends with a comma or the like.
    let endsClause: Bool

    private static let bullets = "•◦▪▫‣⁃●○■□◆►➢✓\u{F0B7}\u{F0A7}".unicodeScalars

    init(_ line: ArraySlice<UInt8>) {
        let trimmed = line.trimmed
        let scalars = String(decoding: trimmed, as: UTF8.self).unicodeScalars
        var isInFirstWord = true
        for scalar in scalars {
            width += scalar.isUnspaced ? 2 : 1
            if scalar == " " { isInFirstWord = false }
            if isInFirstWord { firstWordWidth = width }
            if scalar.isUnspaced { isInFirstWord = false }
        }
        if !trimmed.isEmpty { width += trimmed.startIndex - line.startIndex }
        let first = scalars.first { !"\"'“‘„«([".unicodeScalars.contains($0) }?.properties
        startsLowercase = first?.isLowercase ?? false
        startsCapitalised = first?.isUppercase == true && scalars.contains { $0.properties.isLowercase }
        startsWithBullet = scalars.first.map(Self.bullets.contains) ?? false
        var ending = Array(trimmed.suffix(24).drop(while: UTF8.isContinuation))
        if ending.contains(where: { $0 >= 0x80 }) { ending = SentenceMarks.standardised(ending) }
        let last = String(decoding: ending, as: UTF8.self).unicodeScalars.reversed().first {
            !"\"'”’“»)]」』_*".unicodeScalars.contains($0)
        }
        endsSentence = last.map(SentenceMarks.terminators.contains) ?? false
        endsClause = last.map(",;:—，、；،؛".unicodeScalars.contains) ?? false
    }
}
