import Foundation
import QuorumCore

/// Validates the fields of requests. Failures are `DomainError`s that name the field.
package enum FieldRules {
    /// Validates a non-empty, single-line name, and returns it trimmed and in Unicode NFC.
    package static func name(_ text: String, field: String, maxLength: Int) throws -> String {
        let name = normalised(text)
        guard !name.isEmpty else { throw DomainError.invalid(field, "The \(field) is empty; enter one.") }
        try checkLength(of: name, field: field, max: maxLength)
        guard !name.unicodeScalars.contains(where: isControl) else {
            throw DomainError.invalid(field, "The \(field) contains a line break or control character; remove it.")
        }
        return name
    }

    /// Validates a name, treating a blank one as absent.
    package static func optionalName(_ text: String?, field: String, maxLength: Int) throws -> String? {
        try text.flatMap { trimmed($0).isEmpty ? nil : try name($0, field: field, maxLength: maxLength) }
    }

    /// Validates free text, which may span lines.
    package static func text(_ text: String, field: String, maxLength: Int) throws -> String {
        try checkLength(of: text, field: field, max: maxLength)
        guard !text.unicodeScalars.contains("\0") else {
            throw DomainError.invalid(field, "The \(field) contains a NUL character; remove it.")
        }
        return text
    }

    private static func checkLength(of text: String, field: String, max: Int) throws {
        let length = text.unicodeScalars.count
        guard length > max else { return }
        throw DomainError.invalid(field, "The \(field) has \(length) characters; use at most \(max).")
    }

    /// Validates a whole number, if there is one.
    package static func integer(_ number: Int?, field: String, in range: ClosedRange<Int>) throws -> Int? {
        guard let number, !range.contains(number) else { return number }
        throw DomainError.notInteger(field, in: range)
    }

    /// Parses a whole number.
    package static func integer(parsing text: String, field: String, in range: ClosedRange<Int>) throws -> Int {
        guard let number = Int(text), range.contains(number) else { throw DomainError.notInteger(field, in: range) }
        return number
    }

    /// Parses a case of an enumeration.
    package static func choice<Value: CaseIterable & RawRepresentable<String>>(
        _ text: String, field: String, of type: Value.Type = Value.self
    ) throws -> Value {
        try choice(text, field: field, from: Array(type.allCases))
    }

    package static func choice<Value: RawRepresentable<String>>(
        _ text: String, field: String, from values: [Value]
    ) throws -> Value {
        values[try position(of: text, field: field, among: values.map(\.rawValue))]
    }

    static func choice(_ text: String, field: String, among names: [String]) throws -> String {
        names[try position(of: text, field: field, among: names)]
    }

    private static func position(of text: String, field: String, among names: [String]) throws -> Int {
        guard let position = names.firstIndex(of: text) else {
            let allowed = names.joined(separator: ", ")
            throw DomainError.invalid(field, "\"\(field)\" must be one of: \(allowed); got \"\(text.prefix(100))\".")
        }
        return position
    }

    /// Trims white space and converts to Unicode NFC, so that canonically equivalent names have the same bytes.
    package static func normalised(_ text: String) -> String { trimmed(text).precomposedStringWithCanonicalMapping }

    package static func trimmed(_ text: String) -> String {
        let scalars = text.unicodeScalars
        guard let first = scalars.firstIndex(where: { !$0.properties.isWhitespace }),
            let last = scalars.lastIndex(where: { !$0.properties.isWhitespace })
        else { return "" }
        return String(scalars[first...last])
    }

    package static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .lineSeparator, .paragraphSeparator: true
        default: false
        }
    }
}
