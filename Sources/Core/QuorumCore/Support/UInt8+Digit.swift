extension UInt8 {
    /// Whether the byte is one of `0` to `9`. One comparison is enough, because smaller bytes wrap around.
    @inlinable @inline(__always)
    package var isASCIIDigit: Bool { self &- 0x30 < 10 }
}
