internal import CoreAlgorithms
internal import QuorumCore

/// A kind of personal data, with a scanner that finds it in UTF-8 text.
enum PersonalDataKind: String, CaseIterable, Codable, Sendable {
    case email, phone, iban, card, ip
    case nationalID = "national_id"

    var pluralName: Message {
        switch self {
        case .email: "e-mail addresses"
        case .phone: "phone numbers"
        case .iban: "IBANs"
        case .card: "card numbers"
        case .ip: "IP addresses"
        case .nationalID: "national identifiers"
        }
    }

    struct Hit {
        let kind: PersonalDataKind
        let range: Range<Int>
        /// Whether this is a card number written in groups, which is stronger evidence than a plain long number.
        var isGroupedCard = false
    }

    /// A quick test that rules out most texts. It also rules out dates, which are common and have many distinct values.
    static func mayOccur(in text: UnsafeRawBufferPointer) -> Bool {
        nextAnchor(in: text, from: 0) < text.count && ISO8601Parser.dateTime(text, allowing: .emptyFraction) == nil
    }

    /// Returns all non-overlapping matches in order, with checksum tallies by kind. Card numbers written in groups are
    /// tallied separately.
    ///
    /// - Complexity: O(*n*).
    static func find(
        in text: UnsafeRawBufferPointer
    ) -> (hits: [Hit], tallies: [PersonalDataKind: ChecksumTally], groupedCards: ChecksumTally) {
        guard mayOccur(in: text) else { return ([], [:], ChecksumTally()) }
        var found: [Hit] = []
        var groupedCards = ChecksumTally()
        var tallies: [PersonalDataKind: ChecksumTally] = [:]
        var position = 0
        // Keeps the tail of a long number from matching as a phone number.
        var earliestPhoneStart = 0
        var anchor = -1
        while position < text.count {
            if position > anchor {
                anchor = nextAnchor(in: text, from: position)
                guard anchor < text.count else { break }
                position = max(position, anchor - maxBytesBeforeAnchor)
            }
            let byte = text[position]
            if byte == UInt8(ascii: "@"), let range = email(text, position) {
                // The address starts before the `@`, so it replaces any matches in its local part.
                while let last = found.last, last.range.upperBound > range.lowerBound { found.removeLast() }
                found.append(Hit(kind: .email, range: range))
                position = range.upperBound
                continue
            }
            let startsWord = position == 0 || !isWordByte(text[position - 1])
            guard startsWord, isWordByte(byte) || byte == UInt8(ascii: "+") || byte == UInt8(ascii: "(") else {
                position += 1
                continue
            }
            if isDecimal(text, position) {
                position = endOfDigits(text, position)
            } else if let identity = IdentityNumber.find(text, position, &tallies) {
                found.append(Hit(kind: identity.kind, range: position..<identity.end))
                position = identity.end
            } else if let end = IPAddressPattern.find(text, position) {
                found.append(Hit(kind: .ip, range: position..<end))
                position = end
            } else if !DigitRun.hasEnoughDigits(text, position) {
                position += 1
            } else {
                let run = DigitRun(text, position)
                let isOtherNumber =
                    continuesNumber(text, position) || NumberContext.indicatesOtherNumber(text, before: position)
                let card = isOtherNumber ? nil : card(run, &tallies, &groupedCards)
                if let card {
                    found.append(Hit(kind: .card, range: position..<card.end, isGroupedCard: card.isGrouped))
                    position = card.end
                } else if position >= earliestPhoneStart, !isOtherNumber, run.isPhone {
                    found.append(Hit(kind: .phone, range: position..<run.end))
                    position = run.end
                } else if let end = run.longFirstGroup {
                    // Skip only the first group, because a card number may start at the next.
                    earliestPhoneStart = max(earliestPhoneStart, run.end)
                    position = end
                } else if run.isLong {
                    // Skip a list of numbers.
                    position = DigitRun.end(text, from: run.end)
                } else {
                    if run.digits.count > DigitRun.maxPhoneDigits {
                        earliestPhoneStart = max(earliestPhoneStart, run.end)
                    }
                    position += 1
                }
            }
        }
        return (found, tallies, groupedCards)
    }

    /// No kind of match has more letters at its start, except an e-mail address, which is found by its `@`.
    private static let maxBytesBeforeAnchor = 12

    /// The next digit, `@` or colon, as in an IPv6 address. Every match has one, so the prose before can be skipped.
    private static func nextAnchor(in text: UnsafeRawBufferPointer, from start: Int) -> Int {
        text.offset(from: start) { $0.matches("0", ":") | $0.matches("@") }
    }

    /// Matches a card number at the start of the run and tallies the attempt, valid or not.
    ///
    /// One in ten random candidates passes the Luhn check.
    private static func card(
        _ run: DigitRun, _ tallies: inout [PersonalDataKind: ChecksumTally], _ grouped: inout ChecksumTally
    ) -> (end: Int, isGrouped: Bool)? {
        let cards = run.cards
        guard !cards.isEmpty else { return nil }
        let valid = cards.first { CheckDigits.luhn($0.digits) }
        let allInvalid = cards.reduce(1.0) { share, _ in share * 0.9 }
        let isGrouped = (valid ?? cards[0]).isGrouped
        if isGrouped {
            grouped.add(isValid: valid != nil, chance: 1 - allInvalid)
        } else {
            tallies[.card, default: ChecksumTally()].add(isValid: valid != nil, chance: 1 - allInvalid)
        }
        return valid.map { ($0.end, isGrouped) }
    }

    /// Returns whether a separator joins the digits to a preceding number, as in a decimal or a date.
    private static func continuesNumber(_ text: UnsafeRawBufferPointer, _ start: Int) -> Bool {
        start > 1 && "-./(".utf8.contains(text[start - 1]) && text[start - 2].isASCIIDigit
    }

    /// Returns whether the digits are the fractional part of a number with a single dot, such as `0.255555555555556`.
    private static func isDecimal(_ text: UnsafeRawBufferPointer, _ start: Int) -> Bool {
        guard start > 1, text[start - 1] == UInt8(ascii: "."), text[start].isASCIIDigit, text[start - 2].isASCIIDigit
        else { return false }
        var first = start - 2
        while first > 0, text[first - 1].isASCIIDigit { first -= 1 }
        let end = endOfDigits(text, start)
        return (first == 0 || !isWordByte(text[first - 1]) && text[first - 1] != UInt8(ascii: "."))
            && !(end + 1 < text.count && ".-/".utf8.contains(text[end]) && text[end + 1].isASCIIDigit)
    }

    private static func endOfDigits(_ text: UnsafeRawBufferPointer, _ start: Int) -> Int {
        text[start...].firstIndex { !$0.isASCIIDigit } ?? text.count
    }

    /// Returns the text with all personal data masked.
    static func masking(_ text: String) -> String {
        let bytes = Array(text.utf8)
        return bytes.withUnsafeBytes { bytes in
            let hits = find(in: bytes).hits
            guard !hits.isEmpty else { return text }
            var masked = ""
            var position = 0
            for hit in hits {
                masked += String(decoding: bytes[position..<hit.range.lowerBound], as: UTF8.self)
                masked += Self.masked(bytes[hit.range])
                position = hit.range.upperBound
            }
            return masked + String(decoding: bytes[position...], as: UTF8.self)
        }
    }

    /// Masks all but the first and last characters.
    static func masked(_ bytes: Slice<UnsafeRawBufferPointer>) -> String {
        let text = Array(String(decoding: bytes, as: UTF8.self).unicodeScalars)
        guard text.count > 4 else { return "***" }
        return "\(text[0])***\(text[text.count - 1]) (\(text.count) characters)"
    }

    /// Returns the range of the e-mail address around the `@` at offset `at`, if there is one.
    private static func email(_ text: UnsafeRawBufferPointer, _ at: Int) -> Range<Int>? {
        // Chinese and other scripts without spaces run right up to an address. Their characters have 3 or 4 bytes.
        func isWide(_ index: Int) -> Bool {
            text[index] >= 0xE0 || text[index] & 0xC0 == 0x80 && index > 0 && text[index - 1] & 0xE0 != 0xC0
        }
        var start = at
        while start > 0, isWordByte(text[start - 1]) && !isWide(start - 1) || "._%+-".utf8.contains(text[start - 1]) {
            start -= 1
        }
        if start == at {
            let name = text[..<at].suffix(wideNameBytes.upperBound + 1).reversed().prefix { $0 >= 0x80 }
            if wideNameBytes.contains(name.count) { start -= name.count }
        }
        let isWideDomain = at + 1 < text.count && isWide(at + 1)
        // In JSON, the letter after a backslash stands for a line break or a tab.
        if start > 0, start < at, text[start - 1] == UInt8(ascii: "\\"), "nrt".utf8.contains(text[start]) { start += 1 }
        while start < at, text[start] == UInt8(ascii: ".") { start += 1 }
        var end = at + 1
        var lastDot = -1
        while end < text.count,
            isWordByte(text[end]) && (isWideDomain || !isWide(end)) || "-.".utf8.contains(text[end])
        {
            if text[end] == UInt8(ascii: ".") {
                guard end > at + 1, text[end - 1] != UInt8(ascii: ".") else { break }
                lastDot = end
            }
            end += 1
        }
        // A trailing dot belongs to the sentence.
        if lastDot == end - 1 {
            end -= 1
            lastDot = (at..<end).last { text[$0] == UInt8(ascii: ".") } ?? -1
        }
        // Require a local part and a top-level domain of at least two letters.
        guard start < at, lastDot > 0, end - lastDot > 2, text[(lastDot + 1)..<end].allSatisfy({ $0 >= 0x41 }) else {
            return nil
        }
        return start..<end
    }

    /// Before an `@`, two to eight wide characters are a name, and more are a sentence.
    private static let wideNameBytes = 6...24

    /// Returns whether the byte is a letter, digit or underscore, or is not ASCII.
    static func isWordByte(_ byte: UInt8) -> Bool {
        byte.isASCIIDigit || byte.isASCIILetter || byte == UInt8(ascii: "_") || byte >= 0x80
    }
}
