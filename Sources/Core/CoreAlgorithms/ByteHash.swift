/// A fast, deterministic, non-cryptographic 64-bit hash. Callers that need certainty must compare the bytes too.
///
/// Like wyhash, it multiplies pairs of words to 128 bits and XORs the two halves.
@usableFromInline
package enum ByteHash {
    /// Mixing constants, which wyhash calls its secret.
    @inlinable package static var keys: (UInt64, UInt64, UInt64) {
        @inline(__always) get { (0xa076_1d64_78bd_642f, 0xe703_7ed1_a0b4_28db, 0x8ebc_6af0_9c88_c6e3) }
    }

    @inlinable @inline(__always)
    package static func mix(_ a: UInt64, _ b: UInt64) -> UInt64 {
        let product = a.multipliedFullWidth(by: b)
        return product.high ^ product.low
    }

    @inlinable @inline(__always)
    package static func hash(word: UInt64, seed: UInt64) -> UInt64 { mix(word ^ keys.0, seed ^ keys.1) }

    @inlinable @inline(__always)
    package static func hash(_ bytes: UnsafeRawBufferPointer, seed: UInt64) -> UInt64 {
        let count = bytes.count
        var state = seed ^ keys.0
        var position = 0
        while count - position > 16 {
            let a = bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self)
            let b = bytes.loadUnaligned(fromByteOffset: position + 8, as: UInt64.self)
            state = mix(a ^ keys.1, b ^ state)
            position += 16
        }
        // Read the last 0 to 16 bytes from both ends. The reads may overlap, which avoids a loop.
        var a: UInt64 = 0
        var b: UInt64 = 0
        let remaining = count - position
        if remaining >= 8 {
            a = bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self)
            b = bytes.loadUnaligned(fromByteOffset: count - 8, as: UInt64.self)
        } else if remaining >= 4 {
            a = UInt64(bytes.loadUnaligned(fromByteOffset: position, as: UInt32.self))
            b = UInt64(bytes.loadUnaligned(fromByteOffset: count - 4, as: UInt32.self))
        } else if remaining > 0 {
            a = UInt64(bytes[position]) << 16 | UInt64(bytes[position + remaining / 2]) << 8 | UInt64(bytes[count - 1])
        }
        return mix(keys.2 ^ UInt64(count), mix(a ^ keys.1, b ^ state))
    }
}

/// Bytes as the key of a set or dictionary. An array would be hashed one byte at a time.
package struct ByteKey: Hashable, Sendable {
    package let bytes: [UInt8]

    package init(_ bytes: [UInt8]) { self.bytes = bytes }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(bytes.withUnsafeBytes { ByteHash.hash($0, seed: 0) })
    }
}
