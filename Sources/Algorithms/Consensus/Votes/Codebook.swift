/// Gives integer codes to values, from 0 and in the order in which the values first come.
@usableFromInline
package struct Codebook<Value: Hashable & Sendable>: Sendable {
    @usableFromInline var codes: [Value: Int32] = [:]

    package init() {}

    package var count: Int { codes.count }

    /// The values, indexed by their codes.
    package var values: [Value] { codes.sorted { $0.value < $1.value }.map(\.key) }

    /// Returns the code of a value. A new value gets the next code.
    @inlinable @discardableResult
    package mutating func code(of value: Value) -> Int32 {
        if let code = codes[value] { return code }
        let code = Int32(codes.count)
        codes[value] = code
        return code
    }
}
