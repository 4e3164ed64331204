package import QuorumCore

/// A type that provides its own schema because it is not coded as an object with fixed fields.
package protocol CustomSchema {
    static var schema: JSONSchema { get throws }
    /// An arbitrary value for `SchemaDecoder` to return when it is asked for this type.
    static var placeholder: Self { get }
}

extension Bool: CustomSchema {
    package static var schema: JSONSchema { .boolean }
    package static var placeholder: Self { false }
}

extension CustomSchema where Self: BinaryInteger {
    package static var schema: JSONSchema { .integer() }
    package static var placeholder: Self { 0 }
}

extension Int: CustomSchema {}
extension Int64: CustomSchema {}
extension UInt64: CustomSchema {}

extension Double: CustomSchema {
    package static var schema: JSONSchema { .number }
    package static var placeholder: Self { 0 }
}

extension String: CustomSchema {
    package static var schema: JSONSchema { .string() }
    package static var placeholder: Self { "" }
}

extension Message: CustomSchema {
    package static var schema: JSONSchema { .string() }
    package static var placeholder: Self { "" }
}

extension Array: CustomSchema where Element: Decodable {
    package static var schema: JSONSchema { get throws { .array(try SchemaDecoder.describe(Element.self).schema) } }
    package static var placeholder: Self { [] }
}

extension Dictionary: CustomSchema where Key == String, Value: Decodable {
    package static var schema: JSONSchema { get throws { .dictionary(try SchemaDecoder.describe(Value.self).schema) } }
    package static var placeholder: Self { [:] }
}

extension Identifier: CustomSchema {
    package static var schema: JSONSchema { .id }
    package static var placeholder: Self { Self(1) }
}

extension JSONTree: CustomSchema {
    package static var schema: JSONSchema { .any }
    package static var placeholder: Self { .null }
}
