import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// How far an uploaded transcript, text or archive has been imported.
struct CompanionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Companion"

    enum State: String, Codable, Sendable, CaseIterable {
        case waiting, applying, applied, failed
    }

    struct Recording: Codable, Sendable {
        /// The recording's ID.
        let source: SourceID
        /// Its file name.
        let name: String
    }

    /// Whether it waits, is being imported, or has been. If it failed, the source has the reason.
    let state: State
    /// What it waits for: a recording with its name, or drafts to align its text with.
    @Nullable var waitsFor: CompanionNeed?
    /// The recordings that it is about, as far as the project has them.
    let recordings: [Recording]
    /// What was taken as what, and what was left out and why, a line each.
    let report: [Message]

    init(_ companion: Companion, of source: Source) {
        state =
            source.state == .failed
            ? .failed : companion.need != nil ? .waiting : source.state == .ready ? .applied : .applying
        waitsFor = state == .waiting ? companion.need : nil
        recordings = companion.recordings.map { Recording(source: $0.id, name: $0.filename) }
        report = source.warningMessages
    }
}

extension SourceStore {
    func json(of sources: [Source]) async throws -> [SourceJSON] {
        let companions = try await companions(among: sources)
        return sources.map { SourceJSON($0, companions[$0.id]) }
    }
}
