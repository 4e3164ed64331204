import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct SourcePageJSON: Codable, Sendable {
    let sources: [SourceJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: SourceID?
    /// The number of files in each state. Like `bytes` and `duration`, it covers the whole project.
    let counts: [String: Int]
    /// The total size of the files.
    let bytes: Int64
    /// The total length of the recordings, in seconds.
    let duration: Double
    /// The number of the project's recordings that have no language.
    let recordingsWithoutLanguage: Int

    init(_ page: SourcePage, sources: [SourceJSON]) {
        self.sources = sources
        next = page.hasMore ? page.sources.last?.id : nil
        counts = ProgressJSON.counts(page.counts)
        bytes = page.bytes
        duration = page.duration
        recordingsWithoutLanguage = page.recordingsWithoutLanguage
    }
}
