internal import QuorumCore

/// Detects IBANs and national identifiers by their format and check digits.
enum IdentityNumber {
    /// Lengths of IBANs by country (the registry of ISO 13616).
    private static let ibanLengths: [String: Int] = [
        "AD": 24, "AE": 23, "AL": 28, "AT": 20, "AZ": 28, "BA": 20, "BE": 16, "BG": 22, "BH": 22, "BR": 29, "CH": 21,
        "CR": 22, "CY": 28, "CZ": 24, "DE": 22, "DK": 18, "DO": 28, "EE": 20, "EG": 29, "ES": 24, "FI": 18, "FO": 18,
        "FR": 27, "GB": 22, "GE": 22, "GI": 23, "GL": 18, "GR": 27, "GT": 28, "HR": 21, "HU": 28, "IE": 22, "IL": 23,
        "IS": 26, "IT": 27, "JO": 30, "KW": 30, "KZ": 20, "LB": 28, "LI": 21, "LT": 20, "LU": 20, "LV": 21, "MC": 27,
        "MD": 24, "ME": 22, "MK": 19, "MT": 31, "MU": 30, "NL": 18, "NO": 15, "PK": 24, "PL": 28, "PT": 25, "QA": 29,
        "RO": 24, "RS": 22, "SA": 24, "SE": 24, "SI": 19, "SK": 24, "SM": 27, "TN": 24, "TR": 26, "UA": 29, "XK": 20,
    ]

    /// Returns the kind and end offset of the identifier at `start`. Every format match is added to `tallies`, whether
    /// or not it is valid.
    static func find(
        _ text: UnsafeRawBufferPointer, _ start: Int, _ tallies: inout [PersonalDataKind: ChecksumTally]
    ) -> (kind: PersonalDataKind, end: Int)? {
        if let iban = iban(text, start) {
            tallies[.iban, default: ChecksumTally()].add(isValid: iban.isValid, chance: 1.0 / 97)
            if iban.isValid { return (.iban, iban.end) }
        }
        let first = text[start]
        guard first.isASCIIDigit || first.isASCIIUppercase else { return nil }
        let isDigit = first.isASCIIDigit
        for format in formats where format.startsWithDigit == isDigit {
            guard let (value, end) = format.match(text, start), isWordBoundary(text, end) else { continue }
            let isValid = format.isValid(value)
            tallies[.nationalID, default: ChecksumTally()].add(isValid: isValid, chance: format.chance)
            if isValid { return (.nationalID, end) }
        }
        return nil
    }

    /// Matches an IBAN by its country's length and validates its check digits. Single spaces between groups are
    /// allowed.
    private static func iban(_ text: UnsafeRawBufferPointer, _ start: Int) -> (end: Int, isValid: Bool)? {
        guard start + 15 <= text.count, text[start].isASCIIUppercase, text[start + 1].isASCIIUppercase,
            text[start + 2].isASCIIDigit, text[start + 3].isASCIIDigit,
            let length = ibanLengths[String(decoding: text[start..<start + 2], as: UTF8.self)]
        else { return nil }
        var characters: [UInt8] = []
        var position = start
        while position < text.count, characters.count < length {
            let byte = text[position]
            if byte.isASCIIDigit || byte.isASCIIUppercase {
                characters.append(byte)
            } else if byte != 0x20 || text[position - 1] == 0x20 {
                return nil
            }
            position += 1
        }
        guard characters.count == length, isWordBoundary(text, position) else { return nil }
        return (position, CheckDigits.remainder97(Array(characters[4...] + characters[..<4])) == 1)
    }

    private static func isWordBoundary(_ text: UnsafeRawBufferPointer, _ end: Int) -> Bool {
        end == text.count || !PersonalDataKind.isWordByte(text[end])
    }

    /// An identifier format. In the pattern, `9` matches a digit, `A` an uppercase letter and `*` either. A space is
    /// optional, and any other character matches itself.
    private struct Format: Sendable {
        let pattern: [UInt8]
        /// The approximate probability that a random match is valid, or `nil` if the format has no check digits.
        let chance: Double?
        let isValid: @Sendable ([UInt8]) -> Bool
        /// Whether the pattern starts with a digit rather than a letter.
        let startsWithDigit: Bool

        init(_ pattern: String, chance: Double?, _ isValid: @escaping @Sendable ([UInt8]) -> Bool) {
            self.pattern = Array(pattern.utf8)
            startsWithDigit = self.pattern[0] == UInt8(ascii: "9")
            self.chance = chance
            self.isValid = isValid
        }

        /// Returns the matched digits and letters, and the end offset.
        func match(_ text: UnsafeRawBufferPointer, _ start: Int) -> (value: [UInt8], end: Int)? {
            guard let end = end(text, start) else { return nil }
            return (text[start..<end].filter { $0.isASCIIDigit || $0.isASCIIUppercase }, end)
        }

        private func end(_ text: UnsafeRawBufferPointer, _ start: Int) -> Int? {
            var position = start
            for expected in pattern {
                let byte = position < text.count ? text[position] : 0
                let isDigit = byte.isASCIIDigit
                let isCapital = byte.isASCIIUppercase
                switch expected {
                case UInt8(ascii: "9"): if !isDigit { return nil }
                case UInt8(ascii: "A"): if !isCapital { return nil }
                case UInt8(ascii: "*"): if !isDigit && !isCapital { return nil }
                case 0x20: if byte != 0x20 { continue }
                default: if byte != expected { return nil }
                }
                position += 1
            }
            return position
        }
    }

    /// The formats of national identifiers.
    private static let formats = [
        // US Social Security number.
        Format("999-99-9999", chance: nil) { digits in
            let (area, group, serial) = (number(digits[..<3]), number(digits[3..<5]), number(digits[5...]))
            return area > 0 && area != 666 && area < 900 && group > 0 && serial > 0
        },
        // UK National Insurance number.
        Format("AA 99 99 99 A", chance: nil) { value in
            !"DFIQUV".utf8.contains(value[0]) && !"DFIOQUV".utf8.contains(value[1]) && "ABCD".utf8.contains(value[8])
                && !["BG", "GB", "KN", "NK", "NT", "TN", "ZZ"].contains(String(decoding: value[..<2], as: UTF8.self))
        },
        // French NIR: sex, year, month, department (2A or 2B in Corsica), commune, serial number and check digits.
        Format("9 99 99 ** 999 999 99", chance: 0.2 / 97) { value in
            guard value[0] == UInt8(ascii: "1") || value[0] == UInt8(ascii: "2"),
                value[7...].allSatisfy({ $0.isASCIIDigit })
            else { return false }
            let month = number(value[3..<5])
            let corsica = value[6] == UInt8(ascii: "A") ? 19 : value[6] == UInt8(ascii: "B") ? 18 : nil
            guard value[5].isASCIIDigit, value[6].isASCIIDigit || corsica != nil, month > 0, month < 13 || month >= 20
            else {
                return false
            }
            let department = corsica ?? number(value[5..<7])
            let body = (number(value[..<5]) * 100 + department) * 1_000_000 + number(value[7..<13])
            return 97 - body % 97 == number(value[13...])
        },
        // Spanish DNI.
        Format("99999999A", chance: 1.0 / 26) { value in spanishCheckLetter(number(value[..<8])) == value[8] },
        // Spanish NIE, in which a leading X, Y or Z stands for 0, 1 or 2.
        Format("A9999999A", chance: 3.0 / 26 / 26) { value in
            guard let lead = "XYZ".utf8.firstIndex(of: value[0]) else { return false }
            let first = "XYZ".utf8.distance(from: "XYZ".utf8.startIndex, to: lead)
            return spanishCheckLetter(first * 10_000_000 + number(value[1..<8])) == value[8]
        },
        // Italian codice fiscale.
        Format("AAAAAA99A99A999A", chance: 1.0 / 26) { value in CheckDigits.codiceFiscale(value) },
        // Brazilian CPF.
        Format("999.999.999-99", chance: 0.01) { value in CheckDigits.cpf(value.map { $0 - 0x30 }) },
        // Russian SNILS.
        Format("999-999-999 99", chance: 0.01) { value in
            let digits = value.map { Int($0) - 0x30 }
            let sum = (0..<9).reduce(0) { $0 + digits[$1] * (9 - $1) } % 101 % 100
            return Set(digits).count > 1 && sum == digits[9] * 10 + digits[10]
        },
    ]

    private static func number(_ digits: ArraySlice<UInt8>) -> Int { digits.reduce(0) { $0 * 10 + Int($1) - 0x30 } }

    /// The check letter of Spanish identifiers.
    private static func spanishCheckLetter(_ number: Int) -> UInt8 {
        Array("TRWAGMYFPDXBNJZSQVHLCKE".utf8)[number % 23]
    }
}
