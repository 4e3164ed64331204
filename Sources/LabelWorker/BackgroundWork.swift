package import LabelStore
package import Logging
package import MediaStorage
package import ServiceLifecycle

/// The services that run beside a server's requests, or by themselves in a worker.
package struct BackgroundWork: Sendable {
    package let services: [any Service]
    private let jobs: JobRunner
    private let modelRuns: ModelRunner

    package init(_ settings: WorkerSettings, store: LabelStore, media: any MediaStore, logger: Logger) {
        let data = DataDirectory(path: settings.data)
        let blobs = BlobStore(data: data, media: media, store: store)
        jobs = JobRunner(settings: settings, data: data, media: media, blobs: blobs, store: store, logger: logger)
        modelRuns = ModelRunner(settings: settings, store: store, media: media, logger: logger)
        let webhooks = WebhookSender(
            store: store, client: WebhookClient(allowsPrivate: settings.allowsPrivateWebhooks), logger: logger)
        let maintenance: [any Service] = [
            Self.housekeeping(settings, store: store, data: data, media: media, blobs: blobs, logger: logger),
            // Apart from the other maintenance tasks, which a large project would hold up for minutes.
            Housekeeping(
                tasks: [BatchedWork.relabelings(in: store), BatchedWork.copies(in: store)],
                interval: BatchedWork.interval, logger: logger),
        ]
        services = settings.workers > 0 ? [jobs, modelRuns] + maintenance + [webhooks] : maintenance
    }

    /// Looks for new jobs and model runs now, instead of at the next poll.
    package func wake() {
        jobs.wake()
        modelRuns.wake()
    }

    /// Assembles the maintenance tasks. A server without workers only maintains its data folder, the revocation log and the
    /// ownership marker.
    private static func housekeeping(
        _ settings: WorkerSettings, store: LabelStore, data: DataDirectory, media: any MediaStore, blobs: BlobStore,
        logger: Logger
    ) -> Housekeeping {
        let isWorker = settings.workers > 0
        // Every process runs these, because it may be the only one that uses its data folder.
        var tasks: [any MaintenanceTask] = [
            UploadSweep(store: store, data: data), WorkFolderSweep(store: store, data: data),
            RevocationSync(store: store, files: RevocationFiles(media, data), logger: logger),
        ]
        if isWorker {
            tasks += [
                ExpiredLinkSweep(store: store),
                RetentionSweep(store: store), UnfinishedVersionSweep(store: store), ProjectPurge(store: store),
                ErasedFileSweep(store: store, media: media, blobs: blobs, data: data),
                MultipartUploadSweep(media: media),
            ]
        }
        tasks.append(DatabaseScrub(store: store))
        tasks.append(
            OrphanedFileSweep(
                store: store, media: media, blobs: blobs,
                owner: settings.owner(store: store, media: media, data: data, blobs: blobs),
                age: isWorker ? settings.orphanGracePeriod : nil, logger: logger))
        return Housekeeping(tasks: tasks, interval: settings.housekeepingInterval, logger: logger)
    }
}
