internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// A bigram or trigram of word codes.
struct NGram: Sendable, Equatable {
    let first, second: Int32
    /// -1 for a bigram.
    let third: Int32

    var words: [Int32] { third < 0 ? [first, second] : [first, second, third] }

    @inline(__always)
    var hash: Int {
        Int(
            truncatingIfNeeded: ByteHash.hash(
                word: CodePair.pack(first, second), seed: UInt64(UInt32(bitPattern: third))))
    }
}
