internal import CByteScans

/// A few hundred bytes of a text, with its runs of ASCII letters, digits, underscores and bytes that are not ASCII.
@usableFromInline
package struct WordBlock {
    @inlinable static var capacity: Int { 512 }
    /// The bytes before `lowercase` that may be read.
    @inlinable static var margin: Int { 8 }

    /// The block's place in the text.
    @usableFromInline package let range: Range<Int>
    /// The number of runs.
    @usableFromInline package let count: Int
    /// Whether the block has no runs of its own because all of it is one, which may be of any length.
    @usableFromInline package let isLongRun: Bool
    /// The block with its ASCII in lower case. Eight more bytes may be read at either end.
    @usableFromInline package let lowercase: UnsafeRawPointer
    @usableFromInline let bounds: UnsafePointer<UInt16>

    @usableFromInline
    init(
        _ text: UnsafeRawBufferPointer, at start: Int, lowercase: UnsafeMutablePointer<UInt8>,
        bounds: UnsafeMutablePointer<UInt16>
    ) {
        assert(WORD_BLOCK_LENGTH + 64 <= Self.capacity)
        let scan = scan_words(text.baseAddress! + start, text.count - start, lowercase, bounds)
        range = start..<start + scan.length
        count = scan.runs
        isLongRun = scan.is_long_run
        self.lowercase = UnsafeRawPointer(lowercase)
        self.bounds = UnsafePointer(bounds)
    }

    /// A run's place in `lowercase`.
    @inlinable @inline(__always)
    package subscript(run: Int) -> Range<Int> {
        Range(uncheckedBounds: (Int(bounds[2 &* run]), Int(bounds[2 &* run &+ 1])))
    }

    /// A run's place in the text.
    @inlinable @inline(__always)
    package func rangeInText(of run: Int) -> Range<Int> {
        Range(uncheckedBounds: (range.lowerBound &+ self[run].lowerBound, range.lowerBound &+ self[run].upperBound))
    }
}

extension UnsafeRawBufferPointer {
    /// Calls `body` with consecutive blocks, each of which is valid only during its call, until it returns false.
    @inlinable @inline(__always)
    package func forEachWordBlock(from first: Int = 0, while body: (WordBlock) -> Bool) {
        withUnsafeTemporaryAllocation(of: UInt16.self, capacity: WordBlock.capacity) { bounds in
            withUnsafeTemporaryAllocation(of: UInt8.self, capacity: WordBlock.margin + WordBlock.capacity) { bytes in
                bytes[..<WordBlock.margin].initialize(repeating: 0)
                var start = first
                while start < count {
                    let block = WordBlock(
                        self, at: start, lowercase: bytes.baseAddress! + WordBlock.margin, bounds: bounds.baseAddress!)
                    guard body(block) else { return }
                    start = block.range.upperBound
                }
            }
        }
    }

    /// Calls `body` with each run of the text's blocks.
    @inlinable @inline(__always)
    package func forEachRunOfWordBytes(from first: Int = 0, _ body: (Range<Int>) -> Void) {
        forEachWordBlock(from: first) { block in
            for run in 0..<(block.isLongRun ? 1 : block.count) {
                body(block.isLongRun ? block.range : block.rangeInText(of: run))
            }
            return true
        }
    }
}
