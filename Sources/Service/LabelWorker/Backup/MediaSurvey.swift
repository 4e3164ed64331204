package import LabelStore
package import MediaStorage
import QuorumCore
package import ServiceRecords

/// A comparison of the stored files with the database's references.
///
/// - Complexity: O(*n*) memory for *n* stored files.
package struct MediaSurvey: Sendable {
    package let files: Int
    package let bytes: Int64
    /// Unreferenced files, left by a process that was killed before recording them or by work still in progress.
    package let orphans: [MediaEntry]
    /// Unreferenced files whose keys Quorum would never write, so they belong to someone else.
    package let unknown: [String]
    /// Referenced keys that have no file.
    package private(set) var missing: [String] = []
    /// Referenced files that are not what was stored. Unless contents are read, only a wrong size shows that.
    package private(set) var damaged: [String] = []
    /// The chunks that were stored without a hash, with the one that they have now. Empty unless contents are read.
    package private(set) var unrecorded: [(chunk: ChunkID, sha256: String)] = []
    /// The same for the models that were stored without hashes.
    package private(set) var unrecordedModels: [(job: JobID, files: [ModelFile])] = []

    /// Lists the files before reading the database, so that a file recorded in between does not look orphaned.
    ///
    /// - Parameter checksOlderModels: Whether to look at the models that have no recorded files.
    package init(
        _ store: LabelStore, _ media: any MediaStore, readsContents: Bool = false, checksOlderModels: Bool = true
    ) async throws {
        var stored: [String: MediaEntry] = [:]
        for prefix in MediaKey.dataPrefixes {
            try await media.list(prefix) { page in
                for entry in page { stored[entry.key] = entry }
            }
        }
        let references = try await store.files.references()
        files = stored.count
        bytes = stored.values.reduce(0) { $0 + $1.bytes }
        let unreferenced = stored.values.filter { !references.includes($0.key) }.sorted { $0.key < $1.key }
        orphans = unreferenced.filter { MediaKey.isManaged($0.key) }
        unknown = unreferenced.map(\.key).filter { !MediaKey.isManaged($0) }
        for file in try await store.files.recordedFiles() {
            try await check(file, listedAs: stored[file.key], in: media, readsContents: readsContents)
        }
        for training in checksOlderModels ? try await store.trainings.withUnrecordedFiles() : [] {
            try await check(unrecorded: training, in: media, readsContents: readsContents)
        }
        guard !missing.isEmpty else { return }
        // A running service may have deleted them meanwhile.
        missing = missing.filter(try await store.files.references().includes)
    }

    private mutating func check(
        _ file: RecordedFile, listedAs listed: MediaEntry?, in media: any MediaStore, readsContents: Bool
    ) async throws {
        // The file may have been stored after the listing.
        let found = listed == nil ? try await media.entry(file.key) : listed
        guard let entry = found else { return missing.append(file.key) }
        guard entry.bytes == file.bytes ?? entry.bytes else { return damaged.append(file.key) }
        guard readsContents, let sha256 = try await media.sha256(of: file.key), sha256 != file.sha256 else { return }
        if file.sha256 == nil, let chunk = file.chunk {
            unrecorded.append((chunk, sha256))
        } else {
            damaged.append(file.key)
        }
    }

    /// Of such a model, the database knows only the size of its weights.
    private mutating func check(unrecorded training: Training, in media: any MediaStore, readsContents: Bool)
        async throws
    {
        let folder = MediaKey.model(of: training.job) + "/"
        let entries = try await media.entries(under: folder)
        guard entries.contains(where: { $0.key == folder + ModelFile.lastName }) else {
            return missing.append(folder + ModelFile.lastName)
        }
        let weights = entries.filter { $0.key.hasSuffix(".safetensors") }
        guard let first = weights.first else { return missing.append(folder + "model.safetensors") }
        guard weights.reduce(0, { $0 + $1.bytes }) / 1_000_000 >= training.megabytes ?? 0 else {
            return damaged.append(first.key)
        }
        if readsContents { unrecordedModels.append((training.job.id, try await media.modelFiles(under: folder))) }
    }
}
