extension Sequence<UInt8> {
    /// The bytes in lowercase hexadecimal, two digits each.
    @inlinable package var hexadecimal: String {
        let digits = StaticString("0123456789abcdef").utf8Start
        let bytes = Array(self)
        return String(unsafeUninitializedCapacity: 2 * bytes.count) { text in
            for (index, byte) in bytes.enumerated() {
                text[2 * index] = digits[Int(byte >> 4)]
                text[2 * index + 1] = digits[Int(byte & 15)]
            }
            return 2 * bytes.count
        }
    }
}
