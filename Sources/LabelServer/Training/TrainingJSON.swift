import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// The training of a speech model on a project's recordings.
struct TrainingJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Training"

    /// The ID of its job.
    let id: JobID
    /// Its state and progress, and the snapshot that it learns from.
    let job: JobJSON
    /// The model that it starts from.
    let baseModel: String
    /// The length of the speech that it learns from.
    let trainSeconds: Double
    /// The length of the speech that is held out.
    let testSeconds: Double
    /// The number of clips that are left out for being longer than 30 seconds.
    let longClips: Int
    /// How long it was expected to take.
    let estimatedSeconds: Int
    /// How long the trainings ahead of it will take, or null unless it waits.
    @Nullable var waitingSeconds: Int?
    /// How much longer it will take at its pace so far, or null unless it is running.
    @Nullable var remainingSeconds: Int?
    /// The name of the trained model, or null if that does not exist yet or any more.
    @Nullable var model: String?
    /// The size of the model's weights.
    @Nullable var megabytes: Int?
    /// Whether a manager deleted the model, or data that it learned from was erased.
    @Nullable var removed: Training.Removal?
    /// The comparison with the base model, once the job is done.
    @Nullable var result: TrainingResult?

    /// - Parameter queue: The unfinished trainings of all projects, in order.
    init(_ training: Training, job: JobJSON, version: DatasetVersion?, queue: [Training]) throws {
        id = training.job.id
        self.job = job
        baseModel = training.settings.baseModel
        trainSeconds = training.train.seconds
        testSeconds = training.test.seconds
        let shortClips = training.train.clips + training.validationClips + training.test.clips
        longClips = max(0, (version?.exampleCount ?? 0) - shortClips)
        estimatedSeconds = training.estimatedSeconds
        let ahead = queue.prefix { $0.job.id != training.job.id }.map {
            $0.remainingSeconds(at: .now) ?? $0.estimatedSeconds
        }
        waitingSeconds = training.job.state == .queued ? ahead.reduce(0, +) : nil
        remainingSeconds = training.remainingSeconds(at: .now)
        model = training.model
        megabytes = training.megabytes
        removed = training.removal
        result = try training.decodedResult()
    }
}

extension TrainingResult: NamedSchema {
    package static var schemaName: String { "TrainingResult" }
}

extension Training {
    fileprivate func remainingSeconds(at now: Timestamp) -> Int? {
        guard job.state == .running, let startedAt else { return nil }
        var total = Double(estimatedSeconds)
        // Early on, loading the model distorts the pace.
        if job.progress >= 0.05 {
            let measured = Double(max(0, now.milliseconds - startedAt.milliseconds)) / 1000 / job.progress
            // A later attempt owes some of its progress to earlier ones.
            total = job.attempt == 1 ? measured : max(total, measured)
        }
        return Int(total * (1 - job.progress))
    }
}
