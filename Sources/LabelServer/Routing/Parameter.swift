import HTTPTypes
import LabelServices

/// A path, query or header parameter as the OpenAPI document describes it.
struct Parameter: Sendable {
    let name: String
    let schema: JSONSchema
    var isRequired = false
    var description: String?

    static func header(_ name: HTTPField.Name, _ schema: JSONSchema = .string(), isRequired: Bool = true) -> Parameter {
        Parameter(name: name.rawName, schema: schema, isRequired: isRequired)
    }

    /// The precondition of an update. The handler enforces it with `EntityTag.checkIfMatch(in:)`.
    static let ifMatch = Parameter(
        name: "If-Match", schema: .nonEmptyString, isRequired: true,
        description: "The resource's ETag. The response is 412 if it is out of date, and 428 if it is missing.")
}
