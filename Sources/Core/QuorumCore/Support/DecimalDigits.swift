extension [UInt8] {
    /// Appends the decimal digits of `value`, padded with zeros to at least `width` digits.
    package mutating func appendDecimal(_ value: Int64, width: Int = 1) {
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 21 + width) { digits in
            append(contentsOf: digits.extracting(..<digits.writeDecimal(value, width: width)))
        }
    }
}

extension String {
    /// The string followed by a number with at least `width` digits. Interpolation takes several times as long.
    package func appending(decimal value: Int64, width: Int = 1) -> String {
        var start = self
        return start.withUTF8 { start in
            withUnsafeTemporaryAllocation(of: UInt8.self, capacity: start.count + 21 + width) { text in
                let length = text.initialize(fromContentsOf: start)
                let count = length + text.extracting(length...).writeDecimal(value, width: width)
                return String(decoding: UnsafeBufferPointer(start: text.baseAddress, count: count), as: UTF8.self)
            }
        }
    }
}

extension UnsafeMutableBufferPointer<UInt8> {
    /// Writes a number at the start, with leading zeros up to `width` digits, and returns its length.
    @inline(__always)
    func writeDecimal(_ value: Int64, width: Int = 1) -> Int {
        var rest = value.magnitude
        var digits = 1
        var limit: UInt64 = 10
        while rest >= limit {
            digits &+= 1
            limit &*= 10
        }
        let first = value < 0 ? 1 : 0
        let length = first + Swift.max(digits, width)
        precondition(length <= count)
        self[0] = UInt8(ascii: "-")
        for index in (first..<length).reversed() {
            self[index] = UInt8(ascii: "0") &+ UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        }
        return length
    }
}
