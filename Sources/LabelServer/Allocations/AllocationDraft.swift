import LabelServices
import LabelStore
import QuorumCore

/// An allocation before validation.
struct AllocationDraft: Decodable, Sendable {
    private static let maxNameLength = 200
    private static let counts = 1...1_000_000_000

    /// What the tasks have in common. The default is `any`.
    let basis: Allocation.Basis?
    /// The imported column, for the basis `column`.
    let column: String?
    /// The source's ID, the language, the speaker group or the column's value.
    let value: String?
    /// Reserves only this many of the matching tasks.
    let maxTasks: Int?
    /// The members who get the tasks. Give either these or `skill`.
    let people: [UserID]?
    /// The skill that members need for the tasks.
    let skill: String?
    /// The number of answers that each person gives.
    let quota: Int?
    /// When unfinished tasks return to the pool.
    let dueAt: DateTime?
    /// Whether the tasks never go to somebody without the skill. The default is false.
    let permanent: Bool?

    /// - Throws: `DomainError` that names the invalid field.
    func validatedTerms(now: Timestamp) throws -> Allocation.Terms {
        let basis = basis ?? .any
        let terms = try Allocation.Terms(
            basis: basis, column: Self.name(column, field: "column", isNeeded: basis == .column),
            value: Self.name(value, field: "value", isNeeded: basis != .any),
            maxTasks: FieldRules.integer(maxTasks, field: "max_tasks", in: Self.counts),
            skill: skill.map { try Skill.name($0, field: "skill") },
            quota: FieldRules.integer(quota, field: "quota", in: Self.counts),
            dueAt: dueAt.map { try Self.future($0, now: now) }, isPermanent: permanent ?? false)
        guard (terms.skill == nil) != (people ?? []).isEmpty else {
            throw DomainError.invalid("people", "Choose either people or a skill for the tasks.")
        }
        let hasLimit = terms.maxTasks != nil || terms.quota != nil || terms.dueAt != nil
        if terms.isPermanent, terms.skill == nil || hasLimit {
            throw DomainError.invalid(
                "permanent", "A permanent allocation needs a skill, and has no number of tasks, quota or due time.")
        }
        return terms
    }

    private static func name(_ text: String?, field: String, isNeeded: Bool) throws -> String? {
        if isNeeded { return try FieldRules.name(text ?? "", field: field, maxLength: maxNameLength) }
        guard text == nil else {
            throw DomainError.invalid(field, "The \(field) does not apply to this basis; leave it out.")
        }
        return nil
    }

    private static func future(_ text: DateTime, now: Timestamp) throws -> Timestamp {
        // Later times cannot be written with a year of four digits.
        let limit = Timestamp(milliseconds: 253_402_300_800_000)
        guard let time = Timestamp(iso8601: text.rawValue), time < limit else {
            throw DomainError.invalid("due_at", "The due time is not a time; write it like 2030-01-31T17:00:00Z.")
        }
        guard time > now else { throw DomainError.invalid("due_at", "The due time has passed; choose a later one.") }
        return time
    }
}
