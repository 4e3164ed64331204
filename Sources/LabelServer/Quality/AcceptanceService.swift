import LabelServices
import LabelStore
import QuorumCore

/// Accepts a model's confident predictions as labels, and undoes such acceptances.
struct AcceptanceService: Sendable {
    private static let maxNameLength = 200
    /// The default fraction of predictions that annotators spot-check.
    private static let defaultCheckedShare = 0.1

    let store: LabelStore

    func acceptances(in project: ProjectID) async throws -> [Acceptance] {
        try await store.models.acceptances(in: project)
    }

    func accept(_ draft: AcceptanceDraft, in project: ProjectID, by manager: User) async throws -> Acceptance {
        let rule = AcceptanceRule(
            model: try FieldRules.name(draft.model, field: "model", maxLength: Self.maxNameLength),
            threshold: try Self.validatedFraction(draft.threshold, field: "threshold"),
            checkedShare: try Self.validatedFraction(
                draft.checkedShare ?? Self.defaultCheckedShare, field: "checked_share"),
            seed: draft.seed?.value ?? UInt64.random(in: 0...UInt64(UInt32.max)))
        return try await store.models.accept(rule, in: project, by: manager.id, at: .now)
    }

    func undo(_ acceptance: AcceptanceID, in project: ProjectID, by manager: User) async throws -> Acceptance {
        try await store.models.undoAcceptance(acceptance, in: project, by: manager.id, at: .now)
    }

    private static func validatedFraction(_ value: Double, field: String) throws -> Double {
        guard (0...1).contains(value) else {
            throw DomainError.invalid(field, "The \(field) is \(value); give a number from 0 to 1.")
        }
        return value
    }
}
