/// Selects fingerprints by winnowing (Schleimer, Wilkerson and Aiken 2003): the minimum hash in every window of 16
/// shingles. Each fingerprint represents a passage.
///
/// Two texts that share 20 consecutive words, at any position, share a fingerprint.
package enum Winnowing {
    package static let window = 16

    /// Calls `body` with each of a text's fingerprints. They are chosen by their low 32 bits.
    static func forEachFingerprint(of hashes: [UInt64], _ body: (UInt64) -> Void) {
        guard !hashes.isEmpty else { return }
        hashes.withUnsafeBufferPointer { hashes in
            // The hash above the inverted index, so that of equal hashes the rightmost is the smallest.
            @inline(__always) func rank(_ index: Int) -> UInt64 {
                hashes[index] &<< 32 | UInt64(~UInt32(truncatingIfNeeded: index))
            }
            var start = 0
            while true {
                var end = min(start + window, hashes.count)
                var smallest = UInt64.max
                for index in start..<end { smallest = min(smallest, rank(index)) }
                var chosen = Int(~UInt32(truncatingIfNeeded: smallest))
                body(hashes[chosen])
                // The window moves on, and is scanned again only when its minimum has left it.
                while end < min(chosen &+ window, hashes.count) {
                    if rank(end) < smallest {
                        smallest = rank(end)
                        chosen = end
                        body(hashes[end])
                    }
                    end &+= 1
                }
                guard end < hashes.count else { return }
                start = chosen + 1
            }
        }
    }
}
