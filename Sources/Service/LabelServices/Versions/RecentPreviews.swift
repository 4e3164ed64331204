import LabelStore
import QuorumCore
import ServiceRecords
import Synchronization

/// Remembers the latest plan of each large project, so that trying other conditions does not compare all texts again.
///
/// Only a change of the conditions gets the remembered plan. Repeating a request plans anew, so whoever has changed the
/// project sees the result at once.
final class RecentPreviews: Sendable {
    /// What a plan depends on, besides the tasks and their labels.
    struct Key: Sendable, Equatable {
        let draft: VersionDraft
        let form: Form
        let baseline: VersionID?
        let versionCount: Int
        /// Counts erasures, acceptances and draws of the sample.
        let revision: Int
    }

    private struct Entry {
        let key: Key
        let preview: VersionPreview
        let freshUntil: ContinuousClock.Instant
        var keep: [String]?
    }

    /// A smaller version is planned for every request.
    private static let minExamples = 10_000
    private static let lifetime = Duration.seconds(300)

    private let entries = Mutex<[ProjectID: Entry]>([:])

    func preview(
        of project: ProjectID, for key: Key, keeping keep: [String]?, plan: () async throws -> VersionPreview
    ) async throws -> VersionPreview {
        let recent = entries.withLock { entries -> VersionPreview? in
            entries = entries.filter { .now < $0.value.freshUntil }
            guard let entry = entries[project], entry.key == key, entry.keep != keep else { return nil }
            entries[project]?.keep = keep
            return entry.preview
        }
        if let recent { return recent }
        let preview = try await plan()
        let isLarge = preview.sizes.values.reduce(0, +) >= Self.minExamples
        entries.withLock {
            $0[project] =
                isLarge ? Entry(key: key, preview: preview, freshUntil: .now + Self.lifetime, keep: keep) : nil
        }
        return preview
    }
}
