internal import CoreAlgorithms

/// Integers that are sorted into numbered buckets.
struct Buckets: Sendable {
    let values: [Int]
    private let starts: [Int]

    /// - Parameter each: Adds every value. It is called twice.
    @inline(__always)
    init(count: Int, each: (_ add: (_ bucket: Int, _ value: Int) -> Void) -> Void) {
        var next = [Int](repeating: 0, count: count + 1)
        each { bucket, _ in next[bucket + 1] += 1 }
        for bucket in 0..<count { next[bucket + 1] += next[bucket] }
        starts = next
        values = Array(count: next[count]) { values in
            next.withUnsafeMutableBufferPointer { next in
                each { bucket, value in
                    values[next[bucket]] = value
                    next[bucket] += 1
                }
            }
        }
    }

    func range(of bucket: Int) -> Range<Int> { starts[bucket]..<starts[bucket + 1] }
}
