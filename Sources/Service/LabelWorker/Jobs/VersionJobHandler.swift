import Exporter
import Foundation
import LabelServices
import LabelStore
import MediaStorage
import Publishing
import QuorumCore
import ServiceRecords

/// Measures and exports frozen versions.
struct VersionJobHandler: Sendable {
    let store: LabelStore
    let data: DataDirectory
    let media: any MediaStore
    let runner: ChildProcessRunner
    let settings: WorkerSettings

    /// Writes the report of a version.
    func measure(_ claim: JobClaim, onProgress: @escaping JobProgressHandler) async throws {
        let job = claim.job
        onProgress(.measuring, 0)
        let version = try await frozenVersion(of: job)
        try await data.withScratchFolder(for: "job-\(job.id)") { folder in
            let outputFolder = folder + "/report"
            try await blocking {
                try FileManager.default.createDirectory(atPath: outputFolder, withIntermediateDirectories: false)
            }
            try await runner.run(.measure(version, to: outputFolder, rows: folder + "/rows"), in: folder) {
                onProgress(.measuring, $0)
            }
            let summary = try await blocking {
                let report = try Data(contentsOf: URL(fileURLWithPath: outputFolder + "/report.json"))
                return try JSONDecoder().decode(ReportSummary.self, from: report)
            }
            onProgress(.storing, 1)
            try await publish(
                outputFolder, of: version, by: job.id, as: MediaKey.report(version.digest), last: "report.json")
            try await store.jobs.recordVerdict(summary.verdict, gate: summary.record.storedJSON(), of: claim)
        }
    }

    /// Stores a finished report or export, unless an erasure changed the version while it was being created.
    ///
    /// - Parameter last: The file to store last, whose presence marks the folder as complete.
    func publish(_ folder: String, of version: DatasetVersion, by job: JobID, as prefix: String, last: String)
        async throws
    {
        // Use a new task: an erasure cancels the current one, and the cleanup below must still run.
        try await Task {
            try await media.putFolder(folder, as: prefix, last: last)
            // Any erasure after this check finds the files and removes them itself.
            let hasLostExamples = try await store.versions.version(version.id).erasedCount != version.erasedCount
            // An erasure that only renames a file shows in the job, which it fails.
            guard try await store.jobs.job(job).state == .failed || hasLostExamples else { return }
            try await media.removeAll(prefix + "/")
            throw CommandFailure.permanent("\(version.name): data was erased while the job ran; run it again.")
        }.value
    }

    func frozenVersion(of job: Job) async throws -> DatasetVersion {
        guard let id = job.version else { throw CommandFailure.permanent("The job has no version; run it again.") }
        return try await store.versions.version(id)
    }
}

/// The part of `report.json` that is recorded with the job.
private struct ReportSummary: Decodable {
    struct Check: Decodable {
        let id: String
        let verdict: String
    }

    struct Problem: Decodable {
        let severity: String
    }

    struct Settings: Decodable {
        struct Columns: Decodable {
            struct Role: Decodable {}

            let audio: Role?
        }

        let columns: Columns
    }

    let verdict: String
    let checks: [Check]
    let problems: [Problem]
    let settings: Settings

    var record: ReportRecord {
        let worst = [GateResult.Verdict.fail, .warn].first { verdict in
            problems.contains { $0.severity == verdict.rawValue }
        }
        return ReportRecord(
            checks: Dictionary(uniqueKeysWithValues: checks.map { ($0.id, $0.verdict) }),
            summary: .init(defects: worst ?? .pass, hasRecordings: settings.columns.audio != nil))
    }
}
