import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords
import Synchronization

/// The frequent words of a project's settled transcripts, which are suggested to people while they type.
///
/// A word must occur in several different transcripts, so the list says nothing about any one task. Transcripts that
/// the reader could still sway are left out, or a word would come and go with their guesses at a colleague's answer.
final class SettledWords: Sendable {
    private struct Entry {
        let transcripts: [TaskID: Set<String>]
        let expiry: ContinuousClock.Instant
    }

    private static let minTranscripts = 3
    /// Shorter words are typed faster than they are chosen.
    private static let wordLengths = 4...40
    private static let maxWords = 5_000
    private static let sampleSize = 5_000
    private static let maxTranscriptLength = 1_000
    /// Smaller samples are read for every request.
    private static let minCachedSample = 500
    private static let cacheLifetime = Duration.seconds(300)

    private let store: LabelStore
    private let cache = Mutex<[ProjectID: Entry]>([:])

    init(store: LabelStore) {
        self.store = store
    }

    /// Returns the words in lower case, most frequent first.
    func words(of project: Project, for reader: UserID) async throws -> [String] {
        let transcripts = try await transcripts(of: project)
        let swayable = try await store.labeling.swayableTasks(of: reader, in: project.id, at: .now)
        // Equal transcripts count once: they may be copies of a recording that is still open.
        let distinct = Set(transcripts.filter { !swayable.contains($0.key) }.values)
        var counts: [String: Int] = [:]
        for word in distinct.joined() { counts[word, default: 0] += 1 }
        return counts.filter {
            $0.value >= Self.minTranscripts && Self.wordLengths.contains($0.key.unicodeScalars.count)
        }
        .sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        .prefix(Self.maxWords).map(\.key)
    }

    /// The words of each transcript in the sample.
    private func transcripts(of project: Project) async throws -> [TaskID: Set<String>] {
        let now = ContinuousClock.now
        let cached = cache.withLock { cache in
            cache = cache.filter { $0.value.expiry > now }
            return cache[project.id]
        }
        if let cached { return cached.transcripts }
        let transcripts = try await store.projects.lastSettledLabels(
            of: project.id, limit: Self.sampleSize, maxLength: Self.maxTranscriptLength
        ).compactMapValues(project.form.mainValue).mapValues { Set(TranscriptWords($0, normalisation: .default).keys) }
        if transcripts.count >= Self.minCachedSample {
            cache.withLock { $0[project.id] = Entry(transcripts: transcripts, expiry: now + Self.cacheLifetime) }
        }
        return transcripts
    }
}
