/// Order-preserving conversions between numbers and unsigned integers.
@usableFromInline
package enum SortKey {
    @inlinable static var sign: UInt64 { 1 << 63 }

    @inlinable @inline(__always)
    package static func of(_ value: Int64) -> UInt64 { UInt64(bitPattern: value) ^ sign }

    @inlinable @inline(__always)
    package static func integer(_ key: UInt64) -> Int64 { Int64(bitPattern: key ^ sign) }

    /// Maps 0 and -0 to the same key.
    ///
    /// - Precondition: `value` is not NaN.
    @inlinable @inline(__always)
    package static func of(_ value: Double) -> UInt64 {
        let bits = (value + 0).bitPattern
        // Negative numbers order in reverse of their bits, so invert them. Setting the sign bit puts the others above.
        return bits ^ (UInt64(bitPattern: Int64(bitPattern: bits) &>> 63) | sign)
    }

    @inlinable @inline(__always)
    package static func real(_ key: UInt64) -> Double { Double(bitPattern: key & sign == 0 ? ~key : key ^ sign) }
}
