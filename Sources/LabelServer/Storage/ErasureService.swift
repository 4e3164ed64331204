import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// Erases a file or all of a speaker's data, and reports past and upcoming erasures.
struct ErasureService: Sendable {
    private static let maxNameLength = 200

    let store: LabelStore
    let fileSweep: ErasedFileSweep

    /// Erases the data if the draft is confirmed. Otherwise only counts what would be erased.
    ///
    /// - Throws: `DomainError` unless the draft names one subject. `StoreError` (`.notFound`) if it has no data.
    func erase(_ draft: ErasureDraft, in project: ProjectID, by manager: User) async throws -> DataErasure {
        let subject = try Self.subject(of: draft)
        guard draft.confirm ?? false else { return try await store.erasure.previewErasure(of: subject, in: project) }
        let erasure = try await store.erasure.erase(subject, in: project, by: manager.id, at: .now)
        try await fileSweep.run()
        // The first step empties the write-ahead log. Maintenance takes the others, and reports any failure.
        try? await store.erasure.scrub(maxSteps: 1)
        return erasure
    }

    /// Past erasures, newest first.
    func tombstones(of project: ProjectID, before: Int64, limit: Int) async throws -> [Tombstone] {
        try await store.erasure.tombstones(of: project, before: before, limit: limit)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }

    /// The sources that the retention rules will erase next.
    func expiredSources(in project: ProjectID) async throws -> [ExpiredSource] {
        try await store.erasure.expiredSources(of: project, at: .now)
    }

    private static func subject(of draft: ErasureDraft) throws -> ErasureSubject {
        switch (draft.source, draft.speaker) {
        case (let source?, nil): .source(source)
        case (nil, let name?): .speaker(try FieldRules.name(name, field: "speaker", maxLength: maxNameLength))
        default: throw DomainError.invalid("source", "Specify either a source ID or a speaker, but not both.")
        }
    }
}
