internal import QuorumCore

/// A run of digit groups with one or two separator characters between them, such as `(555) 123-4567`.
struct DigitRun {
    /// The maximum number of digits in an international phone number (E.164).
    static let maxPhoneDigits = 15
    /// The maximum number of digits to parse. A longer run is a list of numbers.
    private static let maxDigits = 40
    /// The digit groupings of Visa and most other cards, 19-digit cards, American Express and Diners Club.
    private static let cardGroups = [[4, 4, 4, 4], [4, 4, 4, 4, 3], [4, 6, 5], [4, 6, 4]]
    private static let separatorBytes = Array(" -.()/".utf8)

    private(set) var digits: [UInt8] = []
    /// The length and end offset of each digit group.
    private var groups: [(length: Int, end: Int)] = []
    private var separators: [UInt8] = []
    private let hasPlus: Bool
    private let hasBracket: Bool
    /// Whether the last group continues with more digits, a letter or the rest of a time of day.
    private let isUnterminated: Bool
    /// Whether parsing stopped at `maxDigits`.
    let isLong: Bool
    private(set) var end: Int

    /// A fast pre-check that the run at `start` has enough digits for a phone or card number.
    static func hasEnoughDigits(_ text: UnsafeRawBufferPointer, _ start: Int) -> Bool {
        var position = start
        let minDigits = text[start] == UInt8(ascii: "+") ? 8 : 10
        if text[start] == UInt8(ascii: "+") || text[start] == UInt8(ascii: "(") { position += 1 }
        var digits = 0
        while position < text.count {
            if text[position].isASCIIDigit {
                digits += 1
                if digits == minDigits { return true }
                position += 1
            } else if digits > 0, let next = skipSeparators(text, position) {
                position = next
            } else {
                break
            }
        }
        return false
    }

    /// - Complexity: O(1), because at most 40 digits are parsed.
    init(_ text: UnsafeRawBufferPointer, _ start: Int) {
        hasPlus = text[start] == UInt8(ascii: "+")
        hasBracket = text[start] == UInt8(ascii: "(")
        var position = hasPlus || hasBracket ? start + 1 : start
        var group = 0
        end = start
        while position < text.count, digits.count < Self.maxDigits {
            if text[position].isASCIIDigit {
                digits.append(text[position] - 0x30)
                group += 1
                position += 1
                end = position
                continue
            }
            guard group > 0 else { break }
            groups.append((group, end))
            group = 0
            guard let next = Self.skipSeparators(text, position) else { break }
            separators.append(text[position])
            position = next
        }
        if group > 0 { groups.append((group, end)) }
        isLong = digits.count == Self.maxDigits
        isUnterminated =
            isLong || end < text.count && PersonalDataKind.isWordByte(text[end])
            || end + 1 < text.count && text[end] == UInt8(ascii: ":") && text[end + 1].isASCIIDigit
    }

    /// Returns the offset of the digit after one or two separators, or `nil` if the run ends here.
    private static func skipSeparators(_ text: UnsafeRawBufferPointer, _ start: Int) -> Int? {
        var position = start
        while position < text.count, position - start < 2, separatorBytes.contains(text[position]) { position += 1 }
        return position > start && position < text.count && text[position].isASCIIDigit ? position : nil
    }

    /// Returns the end offset of a run of any length.
    static func end(_ text: UnsafeRawBufferPointer, from start: Int) -> Int {
        var position = start
        while position < text.count {
            if text[position].isASCIIDigit {
                position += 1
            } else if let next = skipSeparators(text, position) {
                position = next
            } else {
                break
            }
        }
        return position
    }

    /// The end offset of the first group, if it has at least 13 digits, as an ungrouped card number does.
    var longFirstGroup: Int? {
        guard let first = groups.first, first.length >= 13, groups.count > 1 || !isLong else { return nil }
        return first.end
    }

    /// The prefixes of the run that look like card numbers, longest first.
    ///
    /// A candidate has 13 to 19 digits and matches a card network. It is the first group, the entire run, or a prefix
    /// grouped as on a card.
    var cards: [(digits: ArraySlice<UInt8>, end: Int, isGrouped: Bool)] {
        // The numbers of all known card networks start with 2 to 6.
        guard !hasPlus, !hasBracket, let first = digits.first, (2...6).contains(first) else { return [] }
        var found: [(digits: ArraySlice<UInt8>, end: Int, isGrouped: Bool)] = []
        var count = 0
        for (index, group) in groups.enumerated() {
            if index > 0, separators[index - 1] != UInt8(ascii: " "), separators[index - 1] != UInt8(ascii: "-") {
                break
            }
            count += group.length
            guard count <= 19 else { break }
            guard count >= 13 else { continue }
            let isWhole = index == groups.count - 1
            let lengths = groups[...index].map(\.length)
            let isGrouped = isWhole && lengths.allSatisfy { (3...7).contains($0) }
            let hasCardFormat = index == 0 || isGrouped || Self.cardGroups.contains(lengths)
            guard hasCardFormat, !isWhole || !isUnterminated, CardNetwork.isKnownNumber(digits[..<count]) else {
                continue
            }
            found.append((digits[..<count], group.end, Self.cardGroups.contains(lengths)))
        }
        return found.reversed()
    }

    /// Whether the run has one of these phone number formats:
    ///
    /// - International: a plus sign and a valid length.
    /// - North American: 3-3-4 digits with parentheses, a hyphen, a dot or a leading 1.
    /// - National: a leading zero and 10 or 11 digits with separators, unless it starts with a date.
    var isPhone: Bool {
        guard !isUnterminated, let first = digits.first else { return false }
        if hasPlus {
            // A signed number with a single dot is an amount or a coordinate.
            guard first > 0, separators != [UInt8(ascii: ".")] else { return false }
            // Country codes 1 and 7 are always followed by ten digits.
            return first == 1 || first == 7 ? digits.count == 11 : (8...Self.maxPhoneDigits).contains(digits.count)
        }
        guard (10...11).contains(digits.count) else { return false }
        let lengths = groups.map(\.length)
        // North American area codes and exchanges never start with 0 or 1.
        if lengths == [1, 3, 3, 4] { return first == 1 && digits[1] > 1 && digits[4] > 1 }
        if lengths == [3, 3, 4] {
            let isMarked =
                hasBracket ? separators[0] == UInt8(ascii: ")") : separators.contains { "-.".utf8.contains($0) }
            return isMarked && first > 1 && digits[3] > 1
        }
        return first == 0 && digits[1] > 0 && groups.count > 1 && lengths.allSatisfy { $0 > 1 }
            && !separators.contains(UInt8(ascii: ".")) && !startsWithDate
    }

    /// Whether the run starts with a date such as `01/31/2024` or `31-01-24`.
    private var startsWithDate: Bool {
        let lengths = groups.prefix(3).map(\.length)
        guard lengths == [2, 2, 4] || lengths == [2, 2, 2], separators[0] == separators[1],
            separators[0] != UInt8(ascii: " ")
        else {
            return false
        }
        let (a, b) = (digits[0] * 10 + digits[1], digits[2] * 10 + digits[3])
        return (1...31).contains(a) && (1...31).contains(b) && min(a, b) <= 12
    }
}
