import Foundation
import LabelServices
import LabelStore
import LabelWorker
import Logging
import QuorumCore
import ServiceRecords

/// Looks for copies of a text or a recording by comparing it with every task, in a child process.
struct LookupService: Sendable {
    struct Result: Sendable {
        let output: LookupOutput
        let form: Form
        let tasks: [FoundTask]
        let placements: [TaskID: [VersionPlacement]]
    }

    private static let maxTextLength = 20_000
    private static let maxRecordingMegabytes: Int64 = 100
    /// Every recording is decoded for each lookup, while the caller waits.
    private static let maxHours = 10

    let search: TaskSearchService
    private let data: DataDirectory
    private let runner: ChildProcessRunner
    private let lock = KeyedLock()

    init(_ settings: WorkerSettings, search: TaskSearchService, data: DataDirectory, logger: Logger) {
        self.search = search
        self.data = data
        runner = ChildProcessRunner(settings, data: data, logger: logger)
    }

    func find(text: String, among filter: TaskFilterJSON, for reader: MemberContext) async throws -> Result {
        try await filter.validated().subject(in: search.store.projects.project(reader.project))
        let text = try FieldRules.trimmed(FieldRules.text(text, field: "text", maxLength: Self.maxTextLength))
        guard !text.isEmpty else { throw DomainError.invalid("text", "The text is empty; enter one.") }
        return try await data.withScratchFolder(for: "lookup") { folder in
            let request = LookupRequest(project: reader.project, conditions: filter, text: text, recording: nil)
            return try await compare(request, in: folder, for: reader)
        }
    }

    func find(recording: ByteStream, among filter: TaskFilterJSON, for reader: MemberContext) async throws -> Result {
        let maxBytes = Self.maxRecordingMegabytes * 1_000_000
        guard recording.declaredLength ?? 0 <= maxBytes else {
            throw DomainError(
                .tooLarge, "The recording is larger than \(Self.maxRecordingMegabytes) MB; use a part of it.")
        }
        let seconds = try await search.store.review.duration(
            in: search.store.projects.project(reader.project), matching: filter.validated())
        guard seconds <= Double(Self.maxHours * 3600) else {
            throw DomainError.conflict(
                "A recording can be compared with at most \(Self.maxHours) hours of audio; filter the tasks first, for "
                    + "example by source or speaker.")
        }
        return try await data.withScratchFolder(for: "lookup") { folder in
            let received = "\(folder)/recording"
            let decoded = "\(folder)/decoded.wav"
            _ = try await ReceivedFile(recording, at: received, limit: UploadLimit(bytes: maxBytes), durably: false)
            try await run(.decode(received, to: decoded, in: folder), in: folder)
            let request = LookupRequest(project: reader.project, conditions: filter, text: nil, recording: decoded)
            return try await compare(request, in: folder, for: reader)
        }
    }

    private func compare(_ request: LookupRequest, in folder: String, for reader: MemberContext) async throws -> Result
    {
        let path = "\(folder)/request.json"
        try await blocking { try JSONEncoder().encode(request).write(to: URL(fileURLWithPath: path)) }
        let output: LookupOutput = try await run(.lookup(path), in: folder)
        let ids = output.matches.map(\.task)
        let found = try await search.store.review.foundTasks(
            ids, in: reader.project, revealing: !reader.role.may(.label), for: reader.user.viewer)
        return try await Result(
            output: output, form: search.store.projects.project(reader.project).form, tasks: found,
            placements: search.store.review.placements(of: ids))
    }

    private func run<Output>(_ job: ChildJob<Output>, in folder: String) async throws -> Output {
        do {
            // A lookup uses every processor, so run one at a time.
            return try await lock.withLock("lookup") { try await runner.run(job, in: folder) }
        } catch let failure as CommandFailure {
            throw DomainError(
                failure, serviceFailure: "The comparison failed; try again, or ask the operator to check the log.")
        }
    }
}
