internal import CSystemCalls

extension Array {
    /// Appends a part of a large array. Its room is estimated from the parts so far, because growing by doubling
    /// would hold the elements twice while it copies them.
    ///
    /// - Parameter progress: The share of the input that has been read with this part, above 0 and at most 1.
    @inlinable
    package mutating func append(contentsOf part: some Collection<Element>, progress: Double) {
        let needed = count + part.count
        if needed > capacity { reserveLargeCapacity(Int(Double(needed) / progress * (progress < 1 ? 1.25 : 1))) }
        append(contentsOf: part)
    }

    /// Reserves room for an array that may take megabytes.
    @inlinable
    package mutating func reserveLargeCapacity(_ count: Int) {
        reserveCapacity(count)
        withUnsafeBytes { requestHugePages($0.baseAddress, count * MemoryLayout<Element>.stride) }
    }

    /// Creates an array that may take megabytes. `fill` must write every element.
    @inlinable @inline(__always)
    package init(count: Int, fill: (UnsafeMutableBufferPointer<Element>) -> Void) where Element: BitwiseCopyable {
        self.init(unsafeUninitializedCapacity: count) { buffer, initialised in
            requestHugePages(buffer.baseAddress, count * MemoryLayout<Element>.stride)
            fill(UnsafeMutableBufferPointer(rebasing: buffer[..<count]))
            initialised = count
        }
    }

    /// Like `(0..<count).map`, but without a test of the capacity for each element.
    @inlinable @inline(__always)
    package static func tabulating(_ count: Int, _ element: (Int) -> Element) -> Self where Element: BitwiseCopyable {
        Self(count: count) { buffer in for index in 0..<count { buffer[index] = element(index) } }
    }
}

/// Announces that a large buffer is about to be filled.
@usableFromInline
package func requestHugePages(_ start: UnsafeRawPointer?, _ length: Int) { request_huge_pages(start, length) }
