internal import QuorumCore

/// Recognises matches that belong to nobody: the addresses and numbers that standards and manuals use as examples.
enum PlaceholderData {
    /// RFC 2606 reserves the first, and templates use the others.
    private static let domains = [
        "example.com", "example.org", "example.net", "example", "test", "invalid", "localhost", "example.edu",
        "domain.com", "email.com", "company.com", "yourdomain.com", "yourcompany.com", "test.com", "xyz.com", "abc.com",
    ]
    private static let names: Set = [
        "example", "user", "username", "name", "email", "you", "yourname", "youremail", "someone", "test", "johndoe",
        "janedoe", "firstnamelastname",
    ]
    /// Loopback, private (RFC 1918) and documentation (RFC 5737, RFC 3849) addresses, masks and public resolvers.
    private static let networks = [
        "127.", "0.", "10.", "192.168.", "192.0.2.", "198.51.100.", "203.0.113.", "255.", "2001:db8:", "2001:0db8:",
        "8.8.8.8", "8.8.4.4", "1.1.1.1", "1.2.3.4",
    ]
    private static let numbers: Set = [
        "4111111111111111", "4242424242424242", "4012888888881881", "5555555555554444", "5105105105105100",
        "378282246310005", "123456789", "1234567890", "11234567890", "9876543210", "0987654321",
    ]

    /// Toll-free North American numbers are those of businesses.
    private static let tollFreeAreas: Set<Substring> = ["800", "833", "844", "855", "866", "877", "888"]

    static func isPlaceholder(_ match: Slice<UnsafeRawBufferPointer>, kind: PersonalDataKind) -> Bool {
        let text = String(decoding: match, as: UTF8.self).lowercased()
        let digits = String(decoding: match.filter(\.isASCIIDigit), as: UTF8.self)
        switch kind {
        case .email:
            let (name, domain) = (text.prefix { $0 != "@" }, text.drop { $0 != "@" }.dropFirst())
            return names.contains(name.filter(\.isLetter))
                || domains.contains { domain == $0 || domain.hasSuffix("." + $0) }
        case .ip: return networks.contains(where: text.hasPrefix)
        // North American numbers in films and forms have 555 as their exchange or area.
        case .phone:
            return numbers.contains(digits) || digits.suffix(7).hasPrefix("555") || digits.suffix(10).hasPrefix("555")
                || (digits.count == 11 && digits.hasPrefix("1") && !text.hasPrefix("+") || text.hasPrefix("+1"))
                    && tollFreeAreas.contains(digits.dropFirst().prefix(3))
        case .card, .nationalID: return numbers.contains(digits)
        case .iban: return false
        }
    }
}
