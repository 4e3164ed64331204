extension Range<Int> {
    package func blocks(of size: Int) -> [Range<Int>] {
        stride(from: lowerBound, to: upperBound, by: Swift.max(size, 1)).map { $0..<Swift.min($0 + size, upperBound) }
    }

    /// A block for each thread, or more if they would exceed `maxSize`.
    package func blocks(threads: Int, maxSize: Int) -> [Range<Int>] {
        blocks(of: Swift.min(maxSize, (count + threads - 1) / threads))
    }
}
