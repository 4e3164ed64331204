public import Glibc

/// Converts log weights to probabilities, in place.
@usableFromInline
package enum Softmax {
    /// - Returns: The log-sum-exp of the log weights.
    @inlinable @inline(__always)
    package static func normalise(_ row: inout [Double]) -> Double {
        let (greatest, sum) = row.withUnsafeMutableBufferPointer { normalise($0) { exp($0) } }
        return greatest + log(sum)
    }

    /// No probability becomes 0, or so small that arithmetic on it is slow.
    @inlinable
    package static func normalise(_ logits: UnsafeMutableBufferPointer<Float>) {
        _ = normalise(logits) { expf(max(-30, $0)) }
    }

    /// - Parameter weight: The exponential of a value from which the greatest has been subtracted.
    @inlinable @inline(__always)
    static func normalise<Value: FloatingPoint>(_ values: UnsafeMutableBufferPointer<Value>, weight: (Value) -> Value)
        -> (greatest: Value, sum: Value)
    {
        var greatest = -Value.infinity
        for value in values { greatest = max(greatest, value) }
        var sum = Value.zero
        for index in values.indices {
            values[index] = weight(values[index] - greatest)
            sum += values[index]
        }
        for index in values.indices { values[index] /= sum }
        return (greatest, sum)
    }
}
