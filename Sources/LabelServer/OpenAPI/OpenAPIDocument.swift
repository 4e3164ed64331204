import Foundation
import HTTPTypes
import LabelServices
import QuorumCore
import ServiceRecords

/// Builds the OpenAPI 3.1 document from the controllers' endpoint declarations.
///
/// Each operation has two extension fields, from which the Python client and the API reference are generated: `x-name`
/// is its method name, and `x-access` its access rule.
struct OpenAPIDocument {
    private typealias Object = [String: Any]

    /// The named schemas that have been referred to so far.
    private var components: [String: Object] = [:]

    static func json(for controllers: [any Controller]) throws -> Data {
        var document = OpenAPIDocument()
        var paths: [String: Object] = [:]
        for controller in controllers {
            for endpoint in controller.endpoints {
                paths[endpoint.pathTemplate, default: [:]][endpoint.method.rawValue.lowercased()] =
                    try document.operation(for: endpoint, tag: controller.tag)
            }
        }
        let root: Object = [
            "openapi": "3.1.0",
            "info": [
                "title": "Quorum", "version": QuorumVersion.current,
                "description": "Errors are RFC 9457 problem details. Browsers authenticate with a cookie and send "
                    + "X-Quorum-Request: 1 with every request that changes data. Other clients send a bearer token.",
            ],
            "tags": APITag.allCases.map { ["name": $0.rawValue.capitalized] },
            "paths": paths,
            "components": [
                "schemas": document.components,
                "securitySchemes": ["token": ["type": "http", "scheme": "bearer"]],
            ],
        ]
        return try JSONSerialization.data(withJSONObject: root, options: [.sortedKeys, .withoutEscapingSlashes])
    }

    private mutating func operation(for endpoint: Endpoint, tag: APITag) throws -> Object {
        var operation: Object = [
            "operationId": endpoint.operationID, "x-name": endpoint.name, "tags": [tag.rawValue.capitalized],
            "summary": endpoint.summary, "description": endpoint.accessDescription, "x-access": endpoint.accessObject,
            "parameters": parameters(of: endpoint), "responses": try responses(for: endpoint.response),
        ]
        if endpoint.access != .anybody { operation["security"] = [["token": [String]()]] }
        if let body = endpoint.body {
            let content = [body.mediaType: ["schema": render(try body.schema(), closed: true)]]
            operation["requestBody"] = ["required": true, "content": content]
        }
        return operation
    }

    private mutating func parameters(of endpoint: Endpoint) -> [Object] {
        let headers = (Idempotency.applies(to: endpoint) ? [IdempotencyKey.parameter] : []) + endpoint.headers
        let groups = [("path", endpoint.pathParameters), ("query", endpoint.query), ("header", headers)]
        return groups.flatMap { location, parameters in
            parameters.map { parameter in
                Self.omittingNil([
                    "name": parameter.name, "in": location, "required": parameter.isRequired,
                    "schema": render(parameter.schema), "description": parameter.description,
                ])
            }
        }
    }

    private mutating func responses(for response: ResponseDescription) throws -> Object {
        var success: Object = ["description": "Success"]
        if let body = response.body { success["content"] = [body.mediaType: ["schema": render(try body.schema())]] }
        if response.hasETag { success["headers"] = ["ETag": ["schema": render(.string()), "required": true]] }
        let failure: Object = [
            "description": "An error, with what to do about it",
            "content": [Problem.mediaType: ["schema": render(try JSONSchema(of: Problem.Body.self))]],
        ]
        var responses: Object = ["\(response.status.code)": success, "default": failure]
        if response.mayBeEmpty { responses["204"] = ["description": "Nothing to return"] }
        return responses
    }

    /// - Parameter closed: Whether objects forbid other fields. As in `UnknownField`, this does not extend into arrays.
    private mutating func render(_ schema: JSONSchema, closed: Bool = false) -> Object {
        switch schema {
        case .any: return [:]
        case .boolean: return ["type": "boolean"]
        case .number: return ["type": "number"]
        case .integer(let minimum, let maximum, let defaultValue):
            return Self.omittingNil([
                "type": "integer", "minimum": minimum, "maximum": maximum, "default": defaultValue,
            ])
        case .string(let minLength, let maxLength, let pattern, let format):
            return Self.omittingNil([
                "type": "string", "minLength": minLength, "maxLength": maxLength, "pattern": pattern, "format": format,
            ])
        case .enumeration(let values): return ["type": "string", "enum": values]
        case .array(let element): return ["type": "array", "items": render(element)]
        case .dictionary(.any): return ["type": "object"]
        case .dictionary(let value): return ["type": "object", "additionalProperties": render(value)]
        case .object(let fields, let required):
            var object: Object = [
                "type": "object", "required": required.sorted(),
                "properties": fields.mapValues { render($0, closed: closed) },
            ]
            if closed { object["additionalProperties"] = false }
            return object
        case .nullable(let wrapped): return ["anyOf": [render(wrapped, closed: closed), ["type": "null"]]]
        case .anyOf(let variants): return ["anyOf": variants.map { render($0, closed: closed) }]
        case .named(let name, let definition):
            components[name] = render(definition)
            return ["$ref": "#/components/schemas/\(name)"]
        }
    }

    private static func omittingNil(_ object: [String: Any?]) -> Object { object.compactMapValues { $0 } }
}

extension Endpoint {
    /// The path with its parameters written as `{name}`.
    fileprivate var pathTemplate: String {
        path.split(separator: "/", omittingEmptySubsequences: false)
            .map { component in Self.parameterName(in: component).map { "{\($0)}" } ?? String(component) }
            .joined(separator: "/")
    }

    fileprivate var pathParameters: [Parameter] {
        path.split(separator: "/").compactMap(Self.parameterName).map { name in
            let schema: JSONSchema =
                switch name {
                case "field": .nonEmptyString
                case "position": .string(pattern: "^[0-9]+$")
                case "version", "tag", "file": .nonEmptyString
                case "format": .string(pattern: ExportName.pattern)
                default: .id
                }
            return Parameter(name: name, schema: schema, isRequired: true)
        }
    }

    private static func parameterName(in component: Substring) -> String? {
        if component == "**" { return "file" }
        return component.hasPrefix(":") ? String(component.dropFirst()) : nil
    }

    fileprivate var operationID: String {
        let words = path.split(whereSeparator: { !$0.isLetter && !$0.isNumber })
        return ([method.rawValue.lowercased()] + words.map(String.init)).joined(separator: "_")
    }

    fileprivate var accessObject: [String: Any] {
        var object: [String: Any] =
            switch access {
            case .anybody: ["rule": "anybody"]
            case .user: ["rule": "user"]
            case .admin: ["rule": "admin"]
            case .member(let permission, _):
                ["rule": "member", "permission": permission.rawValue, "roles": permission.roleNames]
            }
        object["scopes"] = scopes.names
        return object
    }

    fileprivate var accessDescription: String {
        let tokens =
            scopes.isEmpty
            ? "API tokens are not accepted." : "API tokens need the scope \(scopes.names.joined(separator: " or "))."
        return switch access {
        case .anybody: "No authentication is required."
        case .user: "Any logged-in user. \(tokens)"
        case .admin: "Admins only. \(tokens)"
        case .member(let permission, _):
            "Project members with one of these roles: \(permission.roleNames.joined(separator: ", ")). \(tokens)"
        }
    }
}
