import Exporter
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A background job that chunks or captions an uploaded file, or measures, exports or trains on a version.
struct JobJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Job"

    let id: JobID
    /// What the job does.
    let kind: JobKind
    /// The file that a `chunk` job cuts.
    @Nullable var source: SourceID?
    /// The version's name.
    @Nullable var version: String?
    /// The format of an export.
    @Nullable var format: String?
    /// Whether it waits, runs or has ended.
    let state: JobState
    /// Its place among the waiting jobs of all projects, where 1 starts next, or null unless it waits. Captions and
    /// trainings each have a queue of their own.
    @Nullable var place: Int?
    /// Whether it waits although no running worker takes its kind.
    let waitsForWorker: Bool
    /// Why it failed, was cancelled or was retried.
    @Nullable var failure: Message?
    /// The number of times that it has been started.
    let attempt: Int
    /// The current step, or null if the job is not running.
    @Nullable var stage: JobStage?
    /// The completed fraction from 0 to 1, or 0 if it is unknown.
    let progress: Double
    let createdAt: DateTime
    /// The URL of the result, once the job is done and until an export is deleted.
    @Nullable var result: String?
    /// The name of an export in URLs.
    @Nullable var exportName: String?
    /// The request that started an export, if it had more than a format.
    @Nullable var options: ExportRequest?
    /// The verdict of a report, or of an export's quality gate.
    @Nullable var verdict: GateResult.Verdict?
    /// The detailed result of an export's quality gate.
    @Nullable var gate: GateResult?
    /// The verdict of each check of a report.
    @Nullable var checks: [String: String]?
    /// What else decides whether to train on a report's version. Omitted for other jobs, and for those of earlier releases.
    let summary: ReportRecord.Summary?
    /// What may be unintended about an export. Only in the response that starts it, and omitted if there is nothing.
    var notes: [Message]?

    fileprivate init(_ job: Job, version: DatasetVersion?, standing: JobStanding) {
        id = job.id
        kind = job.kind
        source = job.source
        self.version = version?.name
        format = job.format
        state = job.state
        place = standing.place
        waitsForWorker = standing.waitsForWorker
        failure = job.failureMessage
        attempt = job.attempt
        stage = job.stage
        progress = job.progress
        createdAt = job.createdAt.dateTime
        result = standing.isResultDeleted ? nil : version.flatMap { job.result(of: $0) }
        exportName = job.exportName
        options = job.options.flatMap { try? ExportRequest(storedJSON: $0) }
        verdict = job.verdict.flatMap { GateResult.Verdict(rawValue: $0) }
        gate = job.kind != .measure ? job.gate.flatMap { try? GateResult(storedJSON: $0) } : nil
        let report = job.kind == .measure ? job.gate.flatMap(ReportRecord.read) : nil
        summary = report?.summary
        checks = report?.checks
    }
}

extension JobStore {
    /// Describes jobs with their versions, and looks up where they stand.
    func json(of jobs: [(Job, DatasetVersion?)]) async throws -> [JobJSON] {
        zip(jobs, try await standings(of: jobs.map(\.0), at: .now)).map { JobJSON($0.0, version: $0.1, standing: $1) }
    }

    func json(of job: Job, version: DatasetVersion?) async throws -> JobJSON { try await json(of: [(job, version)])[0] }
}

extension GateResult: NamedSchema {
    static var schemaName: String { "Gate" }
}

extension Job {
    fileprivate func result(of version: DatasetVersion) -> String? {
        guard state == .done else { return nil }
        let path = Endpoint.basePath + "projects/\(project)/versions/\(version.name)"
        switch kind {
        case .chunk, .train, .caption: return nil
        case .measure: return path + "/report.html"
        case .export: return exportName.map { "\(path)/exports/\($0)/" }
        }
    }
}
