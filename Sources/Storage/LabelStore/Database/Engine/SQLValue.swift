internal import QuorumCore

/// A value bound to a statement or read from a row.
enum SQLValue: Sendable, Hashable {
    case null
    case integer(Int64)
    case real(Double)
    case text(String)
}

extension SQLValue {
    /// - Throws: `.invalid` for text that contains NUL. PostgreSQL cannot store it, and both databases must accept the
    ///   same values.
    func validated() throws(StoreError) -> SQLValue {
        if case .text(let text) = self, text.containsNUL {
            throw StoreError(.invalid, "The text contains a NUL character; remove it.")
        }
        return self
    }

    /// The value as text, or nil for NULL.
    var stringValue: String? {
        switch self {
        case .null: nil
        case .integer(let value): String(value)
        case .real(let value): String(value)
        case .text(let value): value
        }
    }
}

/// A type that can be bound as a statement argument.
protocol SQLConvertible: Sendable {
    var sql: SQLValue { get }
}

extension Int64: SQLConvertible { var sql: SQLValue { .integer(self) } }
extension Int: SQLConvertible { var sql: SQLValue { .integer(Int64(self)) } }
extension Bool: SQLConvertible { var sql: SQLValue { .integer(self ? 1 : 0) } }
extension Double: SQLConvertible { var sql: SQLValue { .real(self) } }
extension String: SQLConvertible { var sql: SQLValue { .text(self) } }
extension SQLValue: SQLConvertible { var sql: SQLValue { self } }
extension Optional: SQLConvertible where Wrapped: SQLConvertible {
    var sql: SQLValue { self?.sql ?? .null }
}

extension Identifier: SQLConvertible { var sql: SQLValue { .integer(value) } }
extension Timestamp: SQLConvertible { var sql: SQLValue { .integer(milliseconds) } }
