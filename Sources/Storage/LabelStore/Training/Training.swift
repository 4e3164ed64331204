package import QuorumCore
package import ServiceRecords

/// A job that fine-tunes Whisper on a version, and the model that it has made.
package struct Training: Sendable {
    package struct Settings: Sendable {
        package let baseModel: String
        package let epochs: Int
        package let maxSteps: Int?
        package let learningRate: Double

        package init(baseModel: String, epochs: Int, maxSteps: Int?, learningRate: Double) {
            self.baseModel = baseModel
            self.epochs = epochs
            self.maxSteps = maxSteps
            self.learningRate = learningRate
        }
    }

    /// An amount of labeled speech, in clips that Whisper hears to their end.
    package struct Speech: Sendable {
        package let clips: Int
        package let seconds: Double
    }

    package enum Removal: String, Codable, Sendable, CaseIterable {
        case deleted, erased
    }

    package let job: Job
    /// When the job's current attempt began.
    package let startedAt: Timestamp?
    package let settings: Settings
    package let train: Speech
    package let test: Speech
    /// The number of clips in the project's validation split, which are neither learned from nor tested on.
    package let validationClips: Int
    package let estimatedSeconds: Int
    package let megabytes: Int?
    /// A `TrainingResult` as JSON.
    package let result: String?
    package let removal: Removal?

    /// The model's name, for as long as it exists. The slash keeps it apart from the operator's folders.
    package var model: String? { job.state == .done && removal == nil ? "trained/whisper-\(job.id)" : nil }
}

extension Training.Removal: ColumnValue {}

extension Training.Speech: RowRecord {
    /// Aggregates of `chunk c`.
    static let columns: ColumnList = "COUNT(*), COALESCE(SUM(c.end_time - c.start_time), 0.0)"
    /// What Whisper hears at once, with room for a rounding error.
    private static let maxClipSeconds = 30.000001
    /// SQL condition for `chunk c`.
    static let fitsWhisper = "c.end_time - c.start_time <= \(maxClipSeconds)"

    /// Returns whether a chunk is a clip that a training can learn from or be tested on.
    package static func includes(_ chunk: Chunk) -> Bool {
        guard case .audio(let span) = chunk.content else { return false }
        return span.end - span.start <= maxClipSeconds
    }

    init(row: inout Row) throws(StoreError) {
        clips = try row.next()
        seconds = try row.next()
    }
}

extension Training: RowRecord {
    /// Columns of `training n` and `job j`.
    static let columns: ColumnList = """
        \(Job.columns), j.started_at, n.base_model, n.epochs, n.max_steps, n.learning_rate, n.train_clips, \
        n.train_seconds, n.test_clips, n.test_seconds, n.validation_clips, n.estimated_seconds, n.megabytes, \
        COALESCE(n.result, n.result_without_quotes), n.removed
        """
    /// SQL condition for `training n` and `job j`, like `model`.
    static let hasModel = "j.state = 'done' AND n.removed IS NULL"
    static let select = "SELECT \(columns) FROM training n JOIN job j ON j.id = n.job"

    init(row: inout Row) throws(StoreError) {
        job = try row.next()
        startedAt = try row.next()
        settings = try Settings(
            baseModel: row.next(), epochs: row.next(), maxSteps: row.next(), learningRate: row.next())
        train = try row.next()
        test = try row.next()
        validationClips = try row.next()
        estimatedSeconds = try row.next()
        megabytes = try row.next()
        result = try row.next()
        removal = try row.next()
    }
}
