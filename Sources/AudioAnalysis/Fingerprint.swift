/// An acoustic fingerprint with 32 bits per 16 ms (Haitsma and Kalker, ISMIR 2002).
///
/// Each bit records whether the power difference between two adjacent bands rose or fell since the previous frame. Gain
/// has no effect, lossy encoding flips few bits, and trimming only shifts the frames.
package struct Fingerprint: Sendable {
    /// One 32-bit word per frame.
    let words: ArraySlice<UInt32>
    /// Whether each frame is within 40 dB of the loudest. It has the same indices as `words`.
    let isActive: ArraySlice<Bool>

    package var activeFrameCount: Int { isActive.count { $0 } }

    /// Moves fingerprints into shared storage. A memory limit can page out large blocks, but not many small ones.
    package static func sharingStorage(_ fingerprints: [Fingerprint]) -> [Fingerprint] {
        let (words, isActive) = (fingerprints.flatMap(\.words), fingerprints.flatMap(\.isActive))
        var start = 0
        return fingerprints.map { fingerprint in
            let frames = start..<start + fingerprint.words.count
            start = frames.upperBound
            return Fingerprint(words: words[frames], isActive: isActive[frames])
        }
    }

    /// Aligns frame `i` with frame `i + shift` of `other`.
    ///
    /// - Returns: The number of overlapping frames that are active in either recording, and their bit error rate.
    func compare(_ other: Fingerprint, shift: Int) -> (frames: Int, errors: Double) {
        let first = words.startIndex + max(0, -shift)
        let end = words.startIndex + min(words.count, other.words.count - shift)
        let offset = other.words.startIndex - words.startIndex + shift
        var frames = 0
        var bits = 0
        var frame = first
        while frame < end {
            if isActive[frame] || other.isActive[frame + offset] {
                frames += 1
                bits += (words[frame] ^ other.words[frame + offset]).nonzeroBitCount
            }
            frame += 1
        }
        return (frames, frames == 0 ? 1 : Double(bits) / Double(32 * frames))
    }
}
