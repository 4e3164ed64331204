internal import Documents
internal import QuorumCore

/// A cue's start and end in seconds.
struct CueTimes {
    let start: Double
    let end: Double

    /// Parses `[HH:]MM:SS,mmm --> [HH:]MM:SS,mmm`, ignoring any cue settings after it, or SBV's `H:MM:SS.mmm,H:MM:SS.mmm`.
    init?(_ line: ArraySlice<UInt8>) {
        // Fast path: most lines do not start with a digit.
        guard line.first(where: { !$0.isBlank })?.isASCIIDigit == true,
            let arrow = line.firstRange(of: "-->".utf8) ?? Self.sbvComma(in: line)
        else { return nil }
        let before = line[..<arrow.lowerBound].split(whereSeparator: \.isBlank)
        let after = line[arrow.upperBound...].drop(while: \.isBlank).prefix { !$0.isBlank }
        guard before.count == 1, let start = Self.seconds(before[0]), let end = Self.seconds(after) else { return nil }
        (self.start, self.end) = (start, end)
    }

    /// Parses `[HH:]MM:SS[,mmm]`, with a comma or a point.
    static func seconds(_ stamp: ArraySlice<UInt8>) -> Double? {
        let parts = stamp.split(omittingEmptySubsequences: false) { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: ".") }
        let fields = parts[0].split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
        guard parts.count <= 2, (2...3).contains(fields.count) else { return nil }
        var seconds = 0
        for field in fields {
            guard let value = number(field, maxDigits: 6) else { return nil }
            seconds = seconds * 60 + value
        }
        guard parts.count == 2 else { return Double(seconds) }
        guard let fraction = number(parts[1], maxDigits: 3) else { return nil }
        return Double(seconds * 1000 + fraction * [100, 10, 1][parts[1].count - 1]) / 1000
    }

    /// Whether a line that does not parse was meant as times. `10:30 - 11:30` is something that people say.
    static func isDamaged(_ line: ArraySlice<UInt8>) -> Bool {
        let words = line.prefix(80).split { !($0.isASCIIDigit || ":,.".utf8.contains($0)) }
        let stamps = words.filter { $0.contains(UInt8(ascii: ":")) && $0.contains(where: \.isASCIIDigit) }
        guard let first = stamps.first else { return false }
        let lead = line[..<first.startIndex]
        if line.contains("-->".utf8) { return lead.count <= 20 && lead.count(where: \.isLetter) <= 2 }
        guard !lead.contains(where: \.isLetter) else { return false }
        let gap = line[first.endIndex...].prefix { !$0.isASCIIDigit && !$0.isLetter }
        let hasArrow = gap.contains(UInt8(ascii: ">")) || gap.contains("→".utf8)
        let hasMilliseconds = first.count >= 9 && seconds(first) != nil && !first[first.endIndex - 4].isASCIIDigit
        return hasArrow && (stamps.count > 1 || gap.endIndex == line.endIndex)
            || hasMilliseconds && (stamps.count > 1 || !line.contains(where: \.isLetter) && first.count >= 12)
    }

    private static func sbvComma(in line: ArraySlice<UInt8>) -> Range<Int>? {
        line.trimmed.lazy.filter { !$0.isASCIIDigit }.elementsEqual("::.,::.".utf8)
            ? line.firstRange(of: ",".utf8) : nil
    }

    private static func number(_ digits: ArraySlice<UInt8>, maxDigits: Int) -> Int? {
        guard (1...maxDigits).contains(digits.count), digits.allSatisfy(\.isASCIIDigit) else { return nil }
        return digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
    }
}
