/// Classes of ASCII characters.
extension UInt8 {
    /// A space, a tab or a line ending.
    package var isBlank: Bool { self == 0x20 || (0x09...0x0D).contains(self) }
    package var isLetter: Bool { (0x61...0x7A).contains(self | 0x20) }
}
