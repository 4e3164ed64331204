internal import Glibc

/// Detects IPv6 addresses and public IPv4 addresses.
enum IPAddressPattern {
    /// Returns the end offset of the address at `start`, or `nil` if there is none.
    static func find(_ text: UnsafeRawBufferPointer, _ start: Int) -> Int? {
        var end = start
        var (dots, colons) = (0, 0)
        while end < text.count, end - start < 40 {
            let byte = text[end]
            if byte == UInt8(ascii: ".") {
                dots += 1
            } else if byte == UInt8(ascii: ":") {
                // A colon ends an IPv4 address, usually before a port.
                if dots == 3, colons == 0 { break }
                colons += 1
            } else if !byte.isASCIIHexDigit {
                break
            }
            end += 1
        }
        while end > start, text[end - 1] == UInt8(ascii: ".") {
            end -= 1
            dots -= 1
        }
        guard dots == 3 && colons == 0 || colons >= 3 && dots == 0,
            end == text.count || !PersonalDataKind.isWordByte(text[end])
        else { return nil }
        var address = in6_addr()
        let name = String(decoding: text[start..<end], as: UTF8.self)
        guard inet_pton(colons > 0 ? AF_INET6 : AF_INET, name, &address) == 1 else { return nil }
        if colons > 0 { return isAssigned(address) ? end : nil }
        let parts = name.split(separator: ".").compactMap { Int($0) }
        let isPrivate =
            [0, 10, 127].contains(parts[0]) || parts[0] >= 224 || parts[0] == 192 && parts[1] == 168
            || parts[0] == 172 && (16...31).contains(parts[1])
        // Four small numbers are more likely a version number than an address.
        return isPrivate || parts.allSatisfy { $0 < 20 } ? nil : end
    }

    /// Whether an IPv6 address is in a range that hosts use. A molecule such as `C:C:C:C:C:C:2:1` is not.
    private static func isAssigned(_ address: in6_addr) -> Bool {
        let prefix = withUnsafeBytes(of: address) { Int($0[0]) << 8 | Int($0[1]) }
        // Mapped and translated IPv4, global unicast, and the local and multicast ranges.
        return prefix == 0 || prefix == 0x64 || (0x2000...0x3FFF).contains(prefix) || prefix >= 0xFC00
    }
}
