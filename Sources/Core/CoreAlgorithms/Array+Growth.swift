extension Array {
    /// Appends a part of a large array. Its room is estimated from the parts so far, because growing by doubling
    /// would hold the elements twice while it copies them.
    ///
    /// - Parameter progress: The share of the input that has been read with this part, above 0 and at most 1.
    @inlinable
    package mutating func append(contentsOf part: some Collection<Element>, progress: Double) {
        let needed = count + part.count
        if needed > capacity { reserveCapacity(Int(Double(needed) / progress * (progress < 1 ? 1.25 : 1))) }
        append(contentsOf: part)
    }
}
