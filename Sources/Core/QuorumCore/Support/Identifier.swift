/// A database key that cannot be confused with the key of another entity.
package struct Identifier<Entity>: Hashable, Sendable, Comparable, Codable, CustomStringConvertible {
    package let value: Int64

    package init(_ value: Int64) {
        self.value = value
    }

    /// Parses the decimal form used in URLs and files; nil unless the whole text is a positive integer.
    package init?(_ text: some StringProtocol) {
        guard let value = Int64(text), value > 0 else { return nil }
        self.value = value
    }

    package init(from decoder: any Decoder) throws {
        value = try decoder.singleValueContainer().decode(Int64.self)
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(value)
    }

    package static func < (lhs: Self, rhs: Self) -> Bool { lhs.value < rhs.value }

    package var description: String { String(value) }
}

/// Stands in for the records whose IDs appear in votes and reports, below the module that declares those records.
package enum RecordKind {
    package enum Annotation {}
    package enum Task {}
    package enum User {}
}

package typealias AnnotationID = Identifier<RecordKind.Annotation>
package typealias TaskID = Identifier<RecordKind.Task>
package typealias UserID = Identifier<RecordKind.User>
