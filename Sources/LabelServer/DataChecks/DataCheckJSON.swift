import LabelServices
import LabelWorker
import QuorumCore
import ServiceRecords

/// A dataset from elsewhere, and what checking it has produced.
struct DataCheckJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "DataCheck"

    /// The data check's ID.
    let id: DataCheck.ID
    /// What it is doing, or how its last step ended.
    let state: DataCheck.State
    /// How far checking or correcting is, from 0 to 1; null while it waits for its turn, and afterwards.
    @Nullable var progress: Double?
    /// Why the last step failed.
    @Nullable var failure: Message?
    /// The uploaded tables.
    let files: [DataCheck.File]
    /// The first members of uploaded archives that are neither tables nor settings. Only a run without `files`
    /// can read them.
    let unread: [String]
    /// The choices of its last run.
    @Nullable var settings: DataCheck.Settings?
    /// The problems that its uploader has accepted.
    let accepted: [AcceptedProblemJSON]
    /// What that run produced, once it is done.
    @Nullable var outcome: DataCheck.Outcome?
    /// The project that decides the doubted rows.
    @Nullable var project: ProjectID?
    /// The corrected tables, once they have been written.
    @Nullable var corrected: DataCheck.Corrected?
    /// When it was last changed.
    let changedAt: DateTime
    /// When the files are deleted; null if they are kept as long as the project.
    @Nullable var expiresAt: DateTime?

    init(_ check: DataCheck, progress: Double?) {
        id = check.id
        state = check.state
        self.progress = progress
        failure = check.failure.map(Message.init(stored:))
        files = check.files
        unread = check.unread ?? []
        settings = check.settings
        accepted = (check.accepted ?? []).map(AcceptedProblemJSON.init)
        outcome = check.outcome
        project = check.project
        corrected = check.corrected
        changedAt = check.changedAt.dateTime
        expiresAt = check.expiresAt?.dateTime
    }
}

/// The project for a data check's doubted rows.
struct DoubtProjectDraft: Codable, Sendable {
    /// The project's name.
    let name: String
    /// The quorum policy, such as `2/3`.
    let policy: String
}
