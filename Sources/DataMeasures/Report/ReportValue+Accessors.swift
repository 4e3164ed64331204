extension ReportValue {
    /// The integer, or `nil` for any other kind of value.
    public var intValue: Int? { if case .integer(let value) = self { value } else { nil } }

    /// The number or integer, or `nil` for any other kind of value.
    public var doubleValue: Double? { if case .number(let value) = self { value } else { intValue.map(Double.init) } }

    /// The text, or `nil` for any other kind of value.
    public var stringValue: String? { if case .text(let value) = self { value } else { nil } }

    /// The elements of a list, or `nil` for any other kind of value.
    public var arrayValue: [ReportValue]? { if case .list(let elements) = self { elements } else { nil } }

    /// Returns an object with further members. Any other kind of value is returned as it is.
    func adding(_ members: [Member]) -> ReportValue {
        if case .object(let own) = self { .object(own + members) } else { self }
    }
}
