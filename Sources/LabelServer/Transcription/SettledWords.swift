import Consensus
import LabelStore
import QuorumCore
import Synchronization

/// The frequent words of a project's settled transcripts, which are suggested to people while they type.
///
/// A word must occur in several different transcripts, so the list says nothing about any one task.
final class SettledWords: Sendable {
    private struct Entry {
        let words: [String]
        let expiry: ContinuousClock.Instant
    }

    private static let minTranscripts = 3
    /// Shorter words are typed faster than they are chosen.
    private static let wordLengths = 4...40
    private static let maxWords = 5_000
    private static let sampleSize = 5_000
    private static let maxTranscriptLength = 1_000
    /// Smaller samples are counted for every request.
    private static let minCachedSample = 500
    private static let cacheLifetime = Duration.seconds(300)

    private let store: LabelStore
    private let cache = Mutex<[ProjectID: Entry]>([:])

    init(store: LabelStore) {
        self.store = store
    }

    /// Returns the words in lower case, most frequent first.
    func words(of project: ProjectID) async throws -> [String] {
        let now = ContinuousClock.now
        let cached = cache.withLock { cache in
            cache = cache.filter { $0.value.expiry > now }
            return cache[project]
        }
        if let cached { return cached.words }
        let transcripts = try await store.projects.lastSettledLabels(
            of: project, limit: Self.sampleSize, maxLength: Self.maxTranscriptLength)
        let words = Self.frequentWords(in: transcripts)
        if transcripts.count >= Self.minCachedSample {
            cache.withLock { $0[project] = Entry(words: words, expiry: now + Self.cacheLifetime) }
        }
        return words
    }

    private static func frequentWords(in transcripts: [String]) -> [String] {
        // Equal transcripts count once: they may be copies of a recording that is still open.
        let distinct = Set(transcripts.map { Set(TranscriptWords($0, normalisation: .default).keys) })
        var counts: [String: Int] = [:]
        for word in distinct.joined() { counts[word, default: 0] += 1 }
        return counts.filter { $0.value >= minTranscripts && wordLengths.contains($0.key.unicodeScalars.count) }
            .sorted { ($1.value, $0.key) < ($0.value, $1.key) }
            .prefix(maxWords).map(\.key)
    }
}
