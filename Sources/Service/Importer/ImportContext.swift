internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// What a reader knows about the import that it reads for.
struct ImportContext: Sendable {
    enum Pass: Sendable {
        /// Only `ItemReader.preview` is called.
        case preview
        /// Every row is validated, and nothing may change.
        case check
        /// The rows are stored. The actor is nil for an operator on the command line.
        case add(actor: UserID?, at: Timestamp)
    }

    /// A stand-in if there is no store.
    let project: Project
    /// Nil if a file is read without a project.
    let store: LabelStore?
    var settings: ImportSettings
    let pass: Pass
    /// Nil if recordings cannot be added, as in a preview.
    var recordings: (any RecordingStore)?

    var isPreview: Bool {
        if case .preview = pass { true } else { false }
    }
}
