import LabelServices
import LabelStore
import QuorumCore

/// Manages a project's quota and its upload and retention rules.
struct StorageService: Sendable {
    private static let maxTypes = 50
    private static let maxTypeLength = 20
    /// A hundred years.
    static let maxRetentionDays = 36_500

    let store: LabelStore

    func storage(of project: ProjectID) async throws -> (StorageRules, StorageUsage) {
        (try await store.sources.storageRules(of: project), try await store.sources.storageUsage(of: project))
    }

    /// - Parameters:
    ///   - bytes: The quota, or nil for no limit.
    ///   - precondition: Receives the current rules, and throws to cancel the update.
    func setQuota(
        _ bytes: Int64?, of project: ProjectID, by admin: User, precondition: (StorageRules) throws -> Void
    ) async throws -> (StorageRules, StorageUsage) {
        if let bytes, bytes < 0 {
            throw DomainError.invalid("bytes", "The quota must be 0 or more bytes; null removes it.")
        }
        return try await change(project, precondition: precondition, by: admin) { $0.quota = bytes }
    }

    /// Replaces all rules except the quota. Rules that the draft omits are turned off.
    ///
    /// - Parameter precondition: Receives the current rules, and throws to cancel the update.
    func setRules(
        _ draft: StorageRulesDraft, of project: ProjectID, by manager: User, precondition: (StorageRules) throws -> Void
    ) async throws -> (StorageRules, StorageUsage) {
        let types = try Self.validatedExtensions(draft.types ?? [])
        let retention = try draft.retention.map(Self.retention) ?? .none
        return try await change(project, precondition: precondition, by: manager) { rules in
            rules = StorageRules(
                quota: rules.quota, types: types, needsConsent: draft.needsConsent ?? false,
                needsLicence: draft.needsLicence ?? false, retention: retention)
        }
    }

    private func change(
        _ project: ProjectID, precondition: (StorageRules) throws -> Void, by user: User,
        _ edit: (inout StorageRules) -> Void
    ) async throws -> (StorageRules, StorageUsage) {
        let before = try await store.sources.storageRules(of: project)
        try precondition(before)
        var after = before
        edit(&after)
        try await store.sources.changeStorageRules(from: before, to: after, of: project, by: user.id, at: .now)
        return (after, try await store.sources.storageUsage(of: project))
    }

    /// Validates file extensions, and returns them in lowercase without the leading dot.
    private static func validatedExtensions(_ extensions: [String]) throws -> [String] {
        guard extensions.count <= maxTypes else {
            throw DomainError.invalid("types", "There are \(extensions.count) types; list at most \(maxTypes).")
        }
        return try extensions.map { text in
            let type = text.lowercased().drop { $0 == "." }
            let isAlphanumeric = type.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) }
            guard !type.isEmpty, type.utf8.count <= maxTypeLength, isAlphanumeric else {
                throw DomainError.invalid("types", "A type must be a file extension, such as wav.")
            }
            return String(type)
        }
    }

    private static func retention(_ draft: RetentionDraft) throws -> RetentionRules {
        for (field, days) in [("retention.media_days", draft.mediaDays), ("retention.draft_days", draft.draftDays)] {
            guard (0...maxRetentionDays).contains(days ?? 0) else {
                throw DomainError.invalid(
                    field, "The number of days must be 0 to \(maxRetentionDays); null keeps the data forever.")
            }
        }
        return RetentionRules(
            mediaDays: draft.mediaDays, mediaAfter: draft.mediaAfter ?? .settled, draftDays: draft.draftDays)
    }
}
