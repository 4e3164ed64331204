extension Array where Element: FixedWidthInteger {
    /// Replaces the elements and keeps their storage, so that a loop over many short texts does not allocate.
    ///
    /// - Parameter fill: Writes up to `maxCount` elements and returns their number.
    @inline(__always)
    mutating func refill(maxCount: Int, _ fill: (UnsafeMutableBufferPointer<Element>) -> Int) {
        // For a very long text, clearing room that may stay unused would cost more than allocating it.
        guard maxCount <= 1 << 16 else {
            self = Array(unsafeUninitializedCapacity: maxCount) { buffer, length in length = fill(buffer) }
            return
        }
        if count < maxCount { append(contentsOf: repeatElement(0, count: maxCount - count)) }
        let length = withUnsafeMutableBufferPointer { fill($0) }
        removeSubrange(length..<count)
    }

    @inline(__always)
    mutating func refill(count: Int, _ element: (Int) -> Element) {
        refill(maxCount: count) { buffer in
            for index in 0..<count { buffer[index] = element(index) }
            return count
        }
    }
}
