internal import QuorumCore

extension Int {
    /// The decimal digits with leading zeros, so that numbered names sort in numeric order.
    func zeroPadded(to width: Int) -> String { "".appending(decimal: Int64(self), width: width) }
}
