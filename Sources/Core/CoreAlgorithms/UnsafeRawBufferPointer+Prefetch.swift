internal import CSystemCalls
internal import Glibc

extension UnsafeRawBufferPointer {
    /// A smaller buffer stays in the page cache once it has been read.
    private static var minEvictedBytes: Int { 1 << 26 }

    /// Announces that some bytes will be read without those around them.
    ///
    /// A large buffer may have spilled to disk. The kernel then reads hundreds of kilobytes around each page fault,
    /// which suits a scan, but makes a few thousand scattered rows cost as much as all rows.
    package func prefetch(_ range: Range<Int>) {
        guard count >= Self.minEvictedBytes, !is_heap_unbounded(),
            let start = baseAddress?.advanced(by: range.lowerBound)
        else { return }
        let offset = Int(bitPattern: start) & Int(getpagesize() - 1)
        madvise(UnsafeMutableRawPointer(mutating: start - offset), offset + range.count, MADV_WILLNEED)
    }
}
