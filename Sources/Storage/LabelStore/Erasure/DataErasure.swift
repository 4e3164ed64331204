import QuorumCore
package import ServiceRecords

/// The data to erase.
package enum ErasureSubject: Sendable, Hashable {
    /// One file and everything derived from it.
    case source(SourceID)
    /// Everything from one speaker or author, identified by the group name in uploads and imports.
    case speaker(String)
}

/// Counts of what an erasure deleted, or would delete.
package struct DataErasure: Sendable, Hashable {
    /// nil for a preview.
    package let id: Int64?
    /// Includes unfinished uploads.
    package let sources: Int
    package let chunks: Int
    package let answers: Int
    package let predictions: Int
    /// Examples in frozen versions.
    package let examples: Int
    /// The files whose captions go, finished or not.
    package let captions: Int
    /// Trained speech models.
    package let models: Int

    package var isEmpty: Bool { sources == 0 && chunks == 0 && captions == 0 }
}

/// A file or folder that an erasure has scheduled for deletion.
package enum ErasedFile: Sendable, Hashable {
    /// An upload, by SHA-256. It is kept as long as another source has the same content.
    case blob(String)
    /// The chunks of a source, or one folder of them.
    case media(String)
    /// One chunk's audio and waveform, by its media key.
    case chunk(String)
    /// The chunker's descriptions of a source, which have its file name. The server does not read them.
    case manifests(String)
    /// The reports and exports of a version, by its digest.
    case result(String)
    /// One export, as `DIGEST/NAME`.
    case export(String)
    /// A trained model, by the ID of its job.
    case model(String)
}
