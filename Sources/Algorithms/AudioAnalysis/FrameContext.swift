/// A sample of 256 bits from the fingerprint words within 0.4 s of a frame.
///
/// Where unrelated speech has the same word, about 123 of them differ. In a copy, few do.
struct FrameContext: BitwiseCopyable {
    /// Wider numbers or a vector would need more alignment, which would pad the index.
    private let bits: (UInt32, UInt32, UInt32, UInt32, UInt32, UInt32, UInt32, UInt32)

    /// - Parameter word: Returns the word at a distance from the frame.
    @inline(__always)
    init(word: (_ offset: Int) -> UInt32) {
        // Close frames and adjacent bands are correlated, so every third frame gives every other bit.
        @inline(__always) func mix(_ offset: Int) -> UInt32 {
            word(offset) & 0x5555_5555 | word(offset + 3) & 0xAAAA_AAAA
        }
        bits = (mix(-25), mix(-19), mix(-13), mix(-7), mix(4), mix(10), mix(16), mix(22))
    }

    /// The number of bits that differ.
    @inline(__always)
    func distance(to other: FrameContext) -> Int {
        Int(truncatingIfNeeded: (vector ^ other.vector).nonzeroBitCount.wrappedSum())
    }

    /// Orders contexts by their bits, so that those that start alike are adjacent.
    @inline(__always)
    func precedes(_ other: FrameContext) -> Bool {
        let (a, b) = (vector, other.vector)
        return (a[0], a[1], a[2], a[3]) < (b[0], b[1], b[2], b[3])
    }

    private var vector: SIMD4<UInt64> { withUnsafeBytes(of: bits) { $0.loadUnaligned(as: SIMD4<UInt64>.self) } }
}
