internal import CByteScans
internal import Glibc
internal import QuorumCore

extension JSONCursor {
    enum Number {
        case int(Int64)
        case double(Double)
        /// An integer that does not fit `Int64`.
        case large
        case notANumber
    }

    /// Reads a number and converts it in place.
    ///
    /// - Precondition: the byte after the buffer is readable and not part of a number, because `strtod` takes no
    ///   length.
    mutating func readNumber() throws(JSONError) -> Number {
        let start = position
        switch try skipNumber() {
        case .integer: return Self.integer(slice(from: start))
        case .real:
            let text = slice(from: start)
            var value = 0.0
            if scan_double(text.baseAddress, text.count, &value) { return .double(value) }
            // This is several times slower, but rounds a number that is out of range.
            return .double(text.withMemoryRebound(to: CChar.self) { strtod($0.baseAddress!, nil) })
        case .notANumber: return .notANumber
        }
    }

    private static func integer(_ text: UnsafeBufferPointer<UInt8>) -> Number {
        let isNegative = text[0] == UInt8(ascii: "-")
        var value: Int64 = 0
        for byte in text[(isNegative ? 1 : 0)..<text.count] {
            let digit = Int64(byte &- UInt8(ascii: "0"))
            let product = value.multipliedReportingOverflow(by: 10)
            let sum = product.partialValue.addingReportingOverflow(isNegative ? -digit : digit)
            if product.overflow || sum.overflow { return .large }
            value = sum.partialValue
        }
        return .int(value)
    }
}
