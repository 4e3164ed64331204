import LabelStore
import Logging
import MediaStorage
import QuorumCore

/// Dispatches a job to the handler for its kind.
struct JobDispatcher: Sendable {
    private let store: LabelStore
    private let blobs: BlobStore
    private let chunkHandler: ChunkJobHandler
    private let versionHandler: VersionJobHandler

    init(
        settings: WorkerSettings, data: DataDirectory, media: any MediaStore, blobs: BlobStore, store: LabelStore
    ) {
        self.store = store
        self.blobs = blobs
        let runner = ChildProcessRunner(executable: settings.executable, data: data)
        chunkHandler = ChunkJobHandler(
            store: store, data: data, media: media, blobs: blobs, runner: runner, maxMemoryBytes: settings.jobMemory,
            maxCPUSeconds: settings.jobProcessorSeconds, maxFileBytes: settings.jobFileSize)
        versionHandler = VersionJobHandler(
            store: store, data: data, media: media, runner: runner, secrets: settings.secrets,
            openLineage: settings.openLineage)
    }

    /// - Throws: `JobFailure` for a permanent failure. Any other error leads to a retry.
    func perform(_ claim: JobClaim, onProgress: @escaping JobProgressHandler, logger: Logger) async throws {
        switch claim.job.kind {
        case .chunk: try await chunkHandler.perform(claim, onProgress: onProgress, logger: logger)
        case .measure: try await versionHandler.measure(claim, onProgress: onProgress, logger: logger)
        case .export: try await versionHandler.export(claim, onProgress: onProgress, logger: logger)
        }
    }

    /// Deletes the upload of a failed job unless something still references it.
    func removeUnusedUpload(_ job: Job) async throws {
        guard let id = job.source else { return }
        do {
            try await blobs.removeIfUnused(sha256: store.sources.source(id).sha256)
        } catch let error as StoreError {
            // The source may have been removed in the meantime.
            guard error.code == .notFound else { throw error }
        }
    }
}
