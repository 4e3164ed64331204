internal import QuorumCore
internal import ServiceRecords

/// A value that is stored in a single column.
protocol ColumnValue: RowDecodable {
    /// Fails if `sql` is not a valid representation of the type.
    init?(sql: SQLValue)
}

extension ColumnValue {
    static var columnCount: Int { 1 }

    init(row: inout Row) throws(StoreError) { self = try row.nextColumn() }
}

extension SQLValue: ColumnValue {
    init?(sql: SQLValue) { self = sql }
}

extension Double: ColumnValue {
    init?(sql: SQLValue) {
        switch sql {
        case .real(let value): self = value
        case .integer(let value): self.init(value)
        case .null, .text: return nil
        }
    }
}

extension String: ColumnValue {
    init?(sql: SQLValue) {
        guard case .text(let value) = sql else { return nil }
        self = value
    }
}

extension Int64: ColumnValue {
    init?(sql: SQLValue) {
        guard case .integer(let value) = sql else { return nil }
        self = value
    }
}

extension Int: ColumnValue {
    init?(sql: SQLValue) {
        guard case .integer(let value) = sql else { return nil }
        self.init(value)
    }
}

extension Bool: ColumnValue {
    init?(sql: SQLValue) {
        guard case .integer(let value) = sql else { return nil }
        self = value != 0
    }
}

extension Identifier: ColumnValue {
    init?(sql: SQLValue) {
        guard case .integer(let value) = sql else { return nil }
        self.init(value)
    }
}

extension Timestamp: ColumnValue {
    init?(sql: SQLValue) {
        guard case .integer(let value) = sql else { return nil }
        self.init(milliseconds: value)
    }
}

/// Enumerations are stored as their raw values.
extension ColumnValue where Self: RawRepresentable<String> {
    init?(sql: SQLValue) {
        guard case .text(let value) = sql else { return nil }
        self.init(rawValue: value)
    }
}

extension Adjudication.Action: ColumnValue {}
extension AssignmentState: ColumnValue {}
extension CutKind: ColumnValue {}
extension DispatchPolicy.Order: ColumnValue {}
extension GroupActionRecord.Action: ColumnValue {}
extension JobKind: ColumnValue {}
extension JobStage: ColumnValue {}
extension JobState: ColumnValue {}
extension Cutting.Kind: ColumnValue {}
extension MediaKind: ColumnValue {}
extension Pause.Reason: ColumnValue {}
extension ProjectRole: ColumnValue {}
extension QuorumMatch: ColumnValue {}
extension RetentionRules.Start: ColumnValue {}
extension ServiceRole: ColumnValue {}
extension SourceState: ColumnValue {}
extension Split: ColumnValue {}
extension TaskGroup.Basis: ColumnValue {}
extension TaskGroup.State: ColumnValue {}
extension TaskKind: ColumnValue {}
extension TaskState: ColumnValue {}
extension Tombstone.Kind: ColumnValue {}
extension WebhookDelivery.State: ColumnValue {}
extension WebhookEvent: ColumnValue {}
