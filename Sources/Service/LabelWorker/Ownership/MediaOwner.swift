import Foundation
import LabelServices
import LabelStore
import MediaStorage
import QuorumCore
import Synchronization

/// Tracks which deployment owns a media store.
///
/// A deployment writes an ownership marker on first use and renews it every hour with a new nonce, which it also
/// records in its database. If the database is copied, whichever copy finds a nonce that it does not know has detected
/// the other.
package struct MediaOwner: Sendable {
    package enum Ownership: Sendable, Equatable {
        /// Owned by this deployment.
        case own
        /// The storage has no ownership marker.
        case unmarked
        /// Owned by another deployment or by a copy of this one, or contested.
        case foreign(OwnershipMarker)
        /// The marker is damaged or from a newer version.
        case unreadable
    }

    private let blobs: BlobStore
    private var store: LabelStore { blobs.store }
    private var media: any MediaStore { blobs.media }
    /// The store's location as recorded in the database.
    private let location: String
    private let state = State()

    /// Shared between copies of this value.
    private final class State: Sendable {
        /// Whether this process has ever owned the store.
        let hasOwned = Mutex(false)
    }

    package init(_ blobs: BlobStore, location: String) {
        self.blobs = blobs
        self.location = location
    }

    /// Reads the ownership status without changing it.
    package func inspect() async throws -> Ownership {
        try await blobs.withOwnerLock { try await readOwnership().ownership }
    }

    /// Renews this deployment's marker, or claims an unmarked store that is empty or holds only files that the database
    /// references.
    ///
    /// - Parameter surveying: Whether to examine all files. If false, only an empty store is claimed.
    package func renewOrClaim(surveying: Bool) async throws -> Ownership {
        let ownership = try await renewOrClaim(mayClaim: false)
        guard ownership == .unmarked else { return ownership }
        // Checked outside the lock, so that other processes can keep storing files.
        let mayClaim = if surveying { try await holdsOnlyOwnFiles() } else { try await isEmpty() }
        return try await renewOrClaim(mayClaim: mayClaim)
    }

    private func renewOrClaim(mayClaim: Bool) async throws -> Ownership {
        try await blobs.withOwnerLock {
            let (ownership, record) = try await readOwnership()
            switch ownership {
            case .own: try await write(deployment: record?.deployment, isNewClaim: false)
            case .unmarked:
                guard mayClaim else { return .unmarked }
                try await write(deployment: record?.deployment, isNewClaim: true)
            case .unreadable: return .unreadable
            case .foreign(let marker):
                // Mark the store as contested, so that the copy stops removing orphaned files too.
                let wasTakenByCopy = state.hasOwned.withLock { $0 } && marker.deployment == record?.deployment
                if wasTakenByCopy, !marker.isContested {
                    try await put(
                        OwnershipMarker(deployment: marker.deployment, nonce: marker.nonce, isContested: true, at: .now)
                    )
                }
                return ownership
            }
            state.hasOwned.withLock { $0 = true }
            return .own
        }
    }

    /// Claims the store, whoever owned it before.
    package func forceClaim() async throws {
        try await blobs.withOwnerLock {
            try await write(deployment: try await store.sources.ownershipRecord()?.deployment, isNewClaim: true)
        }
    }

    private func readOwnership() async throws -> (ownership: Ownership, record: OwnershipRecord?) {
        let record = try await store.sources.ownershipRecord()
        return (Self.ownership(by: try await Self.readMarkerFile(in: media), record, at: location), record)
    }

    /// Compares the content of a marker file with the database's record of it.
    static func ownership(by markerFile: Data?, _ record: OwnershipRecord?, at location: String) -> Ownership {
        guard let markerFile else { return .unmarked }
        guard let marker = OwnershipMarker(markerFile) else { return .unreadable }
        guard let record, !marker.isContested else { return .foreign(marker) }
        let isOwn =
            record.location == location && record.deployment == marker.deployment && record.matches(marker.nonce)
        return isOwn ? .own : .foreign(marker)
    }

    /// Writes a new marker in two phases, so that the database recognises the stored one even after a crash.
    ///
    /// - Parameter isNewClaim: Whether this is a new claim rather than a renewal.
    private func write(deployment: String?, isNewClaim: Bool) async throws {
        let now = Timestamp.now
        let marker = OwnershipMarker(deployment: deployment ?? Secret().text, nonce: Secret().text, at: now)
        try await store.sources.prepareOwnershipMarker(
            marker.deployment, at: location, token: marker.nonce, isTakeover: isNewClaim, at: now)
        try await put(marker)
        try await store.sources.confirmOwnershipMarker()
    }

    private func put(_ marker: OwnershipMarker) async throws {
        let file = "\(blobs.data.temporary)/owner-\(Secret().text)"
        let json = try marker.text
        try await blocking { try json.write(to: URL(fileURLWithPath: file)) }
        try await media.put(file, as: MediaKey.owner)
        await removeLink(file)
    }

    static func readMarkerFile(in media: any MediaStore) async throws -> Data? {
        guard try await media.entry(MediaKey.owner) != nil else { return nil }
        return switch try await media.content(of: MediaKey.owner) {
        case .file(let path): try await blocking { try Data(contentsOf: URL(fileURLWithPath: path)) }
        case .stream(let stream): Data(try await stream.collect())
        }
    }

    /// Whether the store is empty or holds only this database's files. A restored database does not qualify, because it
    /// references the original deployment's files.
    private func holdsOnlyOwnFiles() async throws -> Bool {
        if try await isEmpty() { return true }
        guard try await !store.sources.isRestoredWithoutMedia() else { return false }
        let survey = try await MediaSurvey(store, media)
        return survey.orphans.isEmpty && survey.unknown.isEmpty
    }

    /// Ends a listing at its first file.
    private struct FileFound: Error {}

    private func isEmpty() async throws -> Bool {
        do {
            for prefix in MediaKey.dataPrefixes { try await media.list(prefix) { _ in throw FileFound() } }
            return true
        } catch is FileFound {
            return false
        }
    }
}
