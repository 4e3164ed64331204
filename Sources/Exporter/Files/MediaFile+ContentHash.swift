internal import CoreAlgorithms

extension MediaFile {
    /// A hash for counting duplicates. It is not cryptographic, because SHA-256 is the most expensive step of an export.
    ///
    /// Each step of `ByteHash` waits for the previous one, so four independent chains are several times as fast.
    var contentHash: UInt64 {
        bytes.withUnsafeBytes { bytes in
            guard var position = bytes.baseAddress else { return 0 }
            let (blocks, rest) = bytes.count.quotientAndRemainder(dividingBy: 64)
            @inline(__always) func step(_ state: UInt64) -> UInt64 {
                defer { position += 16 }
                let first = position.loadUnaligned(as: UInt64.self)
                let second = position.loadUnaligned(fromByteOffset: 8, as: UInt64.self)
                return ByteHash.mix(first ^ ByteHash.keys.1, second ^ state)
            }
            var (a, b, c, d) = (ByteHash.keys.0, ByteHash.keys.0, ByteHash.keys.0, ByteHash.keys.0)
            for _ in 0..<blocks { (a, b, c, d) = (step(a), step(b), step(c), step(d)) }
            let seed = [a, b, c, d].reduce(UInt64(blocks)) { ByteHash.hash(word: $1, seed: $0) }
            return ByteHash.hash(UnsafeRawBufferPointer(start: position, count: rest), seed: seed)
        }
    }
}
