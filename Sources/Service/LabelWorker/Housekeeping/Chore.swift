import LabelServices
import LabelStore
import MediaStorage
import QuorumCore

/// A maintenance task that is a single call.
struct Chore: MaintenanceTask {
    let name: String
    let perform: @Sendable () async throws -> Void

    func run() async throws { try await perform() }

    /// Overwrites what erasures have left in the unused space of an SQLite database.
    static func scrub(_ store: LabelStore) -> Self {
        Self(name: "scrub the database") { try await store.erasure.scrub() }
    }

    /// Removes expired invitations, which may name a person, and expired reset links.
    static func removeExpiredLinks(in store: LabelStore) -> Self {
        Self(name: "remove expired links") { try await store.accounts.removeExpiredLinks(at: .now) }
    }

    static func removeExpiredCaptions(in store: LabelStore) -> Self {
        Self(name: "remove expired captions") { try await store.captions.removeExpired(at: .now) }
    }

    static func deleteExpiredExports(in store: LabelStore) -> Self {
        Self(name: "delete expired exports") { try await store.files.deleteExpiredExports(at: .now) }
    }

    static func refill(_ reserve: DiskReserve) -> Self {
        Self(name: "reserve disk space") { await reserve.refill() }
    }

    /// Lets a task that frees space write even if the disk is full.
    static func freeingSpace(_ task: any MaintenanceTask, with reserve: DiskReserve) -> Self {
        Self(name: task.name) { try await reserve.lend { try await task.run() } }
    }

    /// Erases data that has outlived its project's retention rules.
    static func applyRetention(in store: LabelStore) -> Self {
        Self(name: "apply retention rules") {
            _ = try await store.erasure.applyRetention(at: .now)
            try await store.captions.releaseExpiredRecordings(at: .now)
        }
    }

    /// Removes actions whose process exited while it listed their tasks.
    static func removeAbandonedActions(in store: LabelStore) -> Self {
        Self(name: "remove abandoned actions") { try await store.review.removeAbandonedActions(at: .now) }
    }

    /// Removes partial versions whose process exited while freezing them.
    static func removeUnfinishedVersions(in store: LabelStore) -> Self {
        Self(name: "remove unfinished versions") { try await store.versions.removeAbandonedVersions(at: .now) }
    }

    /// Erases deleted projects once they can no longer be restored.
    static func purgeProjects(in store: LabelStore) -> Self {
        Self(name: "purge deleted projects") { _ = try await store.erasure.purgeDeletedProjects(at: .now) }
    }

    /// Aborts multipart uploads left by killed processes. They do not appear in listings but use space.
    static func abortTransfers(to media: any MediaStore) -> Self {
        Self(name: "abort unfinished transfers") {
            // The empty prefix matches every key. A day is longer than any live upload takes.
            try await media.abortMultipartUploads("", before: Timestamp.now.advanced(by: .seconds(-86_400)))
        }
    }
}
