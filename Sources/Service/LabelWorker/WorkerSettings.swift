package import LabelStore
package import MediaStorage
package import Publishing

/// The configuration of background work, in a server or in a worker of its own.
package struct WorkerSettings: Sendable {
    /// The data folder, as an absolute path.
    package var data: String
    /// URL of a PostgreSQL database; nil for an SQLite file in the data folder.
    package var database: String?
    /// Where uploads, chunks and results are kept.
    package var media = MediaSettings.folder
    /// The path of the `quorum` executable, which jobs run as a child process.
    package var executable: String
    /// How long an orphaned file is kept before it is deleted.
    package var orphanGracePeriod: Duration = .seconds(86_400)
    /// How often maintenance tasks run.
    package var housekeepingInterval: Duration = .seconds(60)
    /// The number of jobs that this process runs concurrently. With 0, separate workers must run them.
    package var workers = 2
    /// How long a worker keeps a job without a heartbeat.
    package var jobLease: Duration = .seconds(60)
    /// The delay before an interrupted job's second attempt. The third waits four times as long.
    package var jobRetryDelay: Duration = .seconds(10)
    /// Limits for a job that processes an upload: memory in bytes, CPU time, and the size in bytes of any one file.
    package var jobMemory: Int64 = 2_000_000_000
    package var jobProcessorSeconds = 600
    package var jobFileSize: Int64 = 16 << 30
    /// Whether webhooks may use private addresses and plain HTTP.
    package var allowsPrivateWebhooks = false
    /// Whether models may use private addresses and plain HTTP.
    package var allowsPrivateModels = false
    /// The folder of the tuned Whisper models that projects may use, if any.
    package var whisperModels: String?
    /// Whether this process accepts and runs training jobs.
    package var allowsTraining = true
    /// Encrypts the keys of models, or nil to use a file in the data folder.
    package var secretKey: String?
    /// The URL at which others reach the server, if the operator has stated it.
    package var publicURL: String?
    /// The collector that export jobs report to, if any.
    package var openLineage: OpenLineageSettings?
    /// How long a graceful shutdown may take before the remaining work is cancelled.
    package var shutdownDeadline: Duration = .seconds(15)

    package init(data: String, database: String? = nil, executable: String) {
        self.data = data
        self.database = database
        self.executable = executable
    }

    package var location: StoreLocation {
        database.map { .postgres(url: $0) } ?? .sqlite(path: DataDirectory(path: data).database)
    }
}
