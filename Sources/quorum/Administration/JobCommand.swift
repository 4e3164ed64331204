import ArgumentParser
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum job`: lists and cancels background jobs.
struct JobCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "job", abstract: "List or cancel a server's background jobs.",
        subcommands: [JobListCommand.self, JobCancelCommand.self])
}

extension StoreOptions {
    /// Calls `body` with the database and prints the jobs that it returns.
    fileprivate func printJobs(_ body: (LabelStore) async throws -> [Job]) async throws {
        try await withStore { store in
            let jobs = try await body(store)
            for line in zip(jobs, try await store.jobs.standings(of: jobs, at: .now)).map(JobLine.init) {
                try show(line, text: line.text)
            }
        }
    }

    private struct JobLine: Encodable {
        let id: Int64
        let project: Int64
        let kind: String
        let state: String
        let place: Int?
        let stage: String?
        let progress: Double
        let attempt: Int
        let failure: String?

        init(_ job: Job, _ standing: JobStanding) {
            id = job.id.value
            project = job.project.value
            kind = job.kind.rawValue
            state = job.state.rawValue
            place = standing.place
            stage = job.stage?.rawValue
            progress = job.progress
            attempt = job.attempt
            failure = job.failure
        }

        var text: String {
            let work = stage.map { ", \($0) \(Int(progress * 100)) %" } ?? place.map { ", place \($0)" } ?? ""
            let reason = failure.map { ": \($0)" } ?? ""
            return "job \(id) of project \(project), \(kind), \(state)\(work)\(reason)"
        }
    }
}

struct JobListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List queued and running jobs, oldest first.")

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.printJobs { store in try await store.jobs.unfinishedJobs() }
    }
}

struct JobCancelCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel", abstract: "Cancel a queued or running job.",
        discussion:
            "The worker stops within seconds. If the job was chunking a file, you can then remove it or "
            + "upload it again.")

    @Argument(help: "The job id.")
    var job: Int64

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.printJobs { store in
            return [try await store.jobs.cancelJob(JobID(job), in: nil, by: nil, at: .now)]
        }
    }
}
