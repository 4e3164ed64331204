internal import CBOR

/// A value in a plan that is only decoded when it is needed, so that the tasks do not pay for it.
package struct Encoded<Value: Codable>: Codable {
    private let bytes: [UInt8]

    package init(_ value: Value) throws { bytes = try CBOR.encode(value) }

    package func decoded() throws -> Value { try CBOR.decode(Value.self, from: bytes) }
}
