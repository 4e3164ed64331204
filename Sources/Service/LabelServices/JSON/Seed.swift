/// A random seed in a request. It is limited to 0...2⁶³ − 1, which fits the signed 64-bit integers of JSON parsers and
/// both databases.
package struct Seed: Decodable, Sendable, Equatable, CustomSchema {
    package static let schema = JSONSchema.range(0...Int.max)
    package static let placeholder = Seed(0)

    package let value: UInt64

    init(_ value: UInt64) { self.value = value }

    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        guard let value = UInt64(exactly: try container.decode(Int64.self)) else {
            throw DecodingError.dataCorruptedError(in: container, debugDescription: "A seed must not be negative.")
        }
        self.value = value
    }
}
