import DurableFiles
import Foundation
import LabelServices
import LabelStore
import LabelWorker
import Logging
import NIOCore
import QuorumCore
import ServiceRecords
import TableIO

/// Keeps datasets from elsewhere, checks and cleans them, and has a project correct their labels.
struct DataCheckService: Sendable {
    private static let maxChecks = 20
    private static let maxFiles = 2000
    private static let maxUnreadNames = 50
    private static let maxDescriptionBytes = 256 << 10
    private static let maxFilenameBytes = 200
    private static let pageSize = 1024

    let runner: DataCheckRunner
    private let store: LabelStore
    private let data: DataDirectory
    private let imports: ImportService
    private let folders: DataCheckFolders
    /// Serialises the changes to one check.
    private let lock = KeyedLock()

    init(_ settings: WorkerSettings, imports: ImportService, store: LabelStore, data: DataDirectory, logger: Logger) {
        self.store = store
        self.data = data
        self.imports = imports
        folders = DataCheckFolders(data: data)
        runner = DataCheckRunner(settings, data: data, logger: logger)
    }

    func all(of owner: User) async throws -> [DataCheck] {
        var checks: [DataCheck] = []
        // Each is read again under its lock, so that a step which has just ended does not look interrupted.
        for listed in try await folders.all(of: owner.id) {
            if let check = try? await check(listed.id, of: owner) { checks.append(check) }
        }
        return checks
    }

    func check(_ id: DataCheck.ID, of owner: User) async throws -> DataCheck {
        try await lock.withLock(id.description) { try await current(folders.check(id, of: owner.id)) }
    }

    /// The folder with the files that can be downloaded.
    func results(of id: DataCheck.ID, of owner: User) async throws -> String {
        try await folders.path(of: folders.check(id, of: owner.id)) + "/results"
    }

    func create(for owner: User) async throws -> DataCheck {
        try await lock.withLock("create") {
            guard try await folders.all(of: owner.id).count < Self.maxChecks else {
                throw DomainError.conflict("You can keep \(Self.maxChecks) datasets for checking; delete one first.")
            }
            return try await folders.create(for: owner.id, at: .now)
        }
    }

    func delete(_ id: DataCheck.ID, of owner: User) async throws {
        try await lock.withLock(id.description) {
            let check = try await folders.check(id, of: owner.id)
            runner.cancel(id)
            try await folders.remove(check)
        }
    }

    func add(_ bytes: ByteStream, named name: String, to id: DataCheck.ID, of owner: User) async throws -> DataCheck {
        let name = try Self.filename(name)
        let known = try await check(id, of: owner)
        if Archive.fileExtension(of: name) != nil, !Self.isTable(name) {
            try requireNoProject(known)
            return try await add(archive: bytes, named: name, to: id, of: owner)
        }
        if !DataCheck.isSettings(name) {
            // Text files would be read as one example each, but a settings file may name them as lists of words.
            let hasSettings = known.files.contains { DataCheck.isSettings($0.name) }
            _ = try ImportService.tableExtension(of: name, except: hasSettings ? nil : "txt")
        }
        try requireRoom(for: name, in: known)
        return try await data.withScratchFolder(for: "check") { scratch in
            let file = try await ReceivedFile(bytes, at: scratch + "/file", limit: imports.limit, durably: true)
            return try await change(id, of: owner) { check in
                try requireRoom(for: name, in: check)
                try await move(file.path, to: "\(folders.path(of: check))/files/\(name)")
                check.files.append(DataCheck.File(name: name, bytes: file.bytes))
            }
        }
    }

    func run(_ id: DataCheck.ID, of owner: User, with settings: DataCheck.Settings) async throws -> DataCheck {
        try await change(id, of: owner) { check in
            try requireNoProject(check)
            try Self.validateData(of: settings, in: check)
            if let name = settings.settingsFile,
                !DataCheck.isSettings(name) || !check.files.contains(where: { $0.name == name })
            {
                throw DomainError.invalid("settings_file", "Name an uploaded file that ends in .yaml or .yml.")
            }
            try await measure(&check, of: owner, with: settings)
        }
    }

    private static func validateData(of settings: DataCheck.Settings, in check: DataCheck) throws {
        guard let names = settings.files?.map(\.name) else {
            guard !check.files.isEmpty || check.unread?.isEmpty == false else {
                throw DomainError.invalid("files", "Name at least one of the uploaded files, and each only once.")
            }
            guard settings.description?.utf8.count ?? 0 <= maxDescriptionBytes else {
                throw DomainError.invalid("description", "The description is too long; upload it as a file.")
            }
            return
        }
        guard !names.isEmpty, Set(names).count == names.count, Set(names).isSubset(of: check.files.map(\.name))
        else { throw DomainError.invalid("files", "Name at least one of the uploaded files, and each only once.") }
        guard !names.contains(where: { DataCheck.isSettings($0) || $0.lowercased().hasSuffix(".txt") }) else {
            throw DomainError.invalid("files", "Name only tables here, and a YAML file as settings_file.")
        }
        guard settings.description == nil else {
            throw DomainError.invalid("description", "Give either a description or a list of files.")
        }
    }

    func accept(_ draft: AcceptedProblemDraft, in id: DataCheck.ID, of owner: User) async throws -> DataCheck {
        try await change(id, of: owner) { check in
            let settings = try settingsToRepeat(of: check)
            let report = URL(filePath: folders.path(of: check) + "/results/report.json")
            let decision = try await blocking { try draft.decision(on: try? Data(contentsOf: report)) }
            let accepted = AcceptedProblem(
                id: AcceptedProblem.ID(.random(in: 1..<1_000_000_000_000)), decision: decision, author: owner.name,
                createdAt: .now)
            try await store.audit.record(
                "problem.accepted", "data check \(id)", detail: "decision \(accepted.id): \(decision.problem)",
                by: owner.id, at: .now)
            check.accepted = (check.accepted ?? []) + [accepted]
            try await measure(&check, of: owner, with: settings)
        }
    }

    func reopen(_ decision: AcceptedProblem.ID, in id: DataCheck.ID, of owner: User) async throws -> DataCheck {
        try await change(id, of: owner) { check in
            guard let index = check.accepted?.firstIndex(where: { $0.id == decision }) else {
                throw DomainError.notFound("There is no such accepted problem.")
            }
            let settings = try settingsToRepeat(of: check)
            try await store.audit.record(
                "problem.reopened", "data check \(id)", detail: "decision \(decision)", by: owner.id, at: .now)
            check.accepted?.remove(at: index)
            try await measure(&check, of: owner, with: settings)
        }
    }

    private func settingsToRepeat(of check: DataCheck) throws -> DataCheck.Settings {
        try requireNoProject(check)
        guard let settings = check.settings else {
            throw DomainError.conflict("There is no report with a list of problems; check the data first.")
        }
        return settings
    }

    private func measure(_ check: inout DataCheck, of owner: User, with settings: DataCheck.Settings) async throws {
        check.state = .checking
        check.failure = nil
        check.settings = settings
        check.outcome = nil
        let results = folders.path(of: check) + "/results"
        let run = DataCheck.Run(check, settings: settings)
        try await blocking { FolderTree.remove(results) }
        start("measure", on: check, of: owner, writing: results, request: { run }, record: { $0.outcome = $1 })
    }

    /// Creates a classification project with a task for each doubted input. The tasks do not show the old labels.
    func createProject(_ draft: DoubtProjectDraft, for id: DataCheck.ID, of owner: User) async throws -> DataCheck {
        try await change(id, of: owner) { check in
            try requireNoProject(check)
            guard let outcome = check.outcome, outcome.doubtedTasks > 0 else {
                throw DomainError.conflict(
                    "There are no likely wrong labels to send to people; check the dataset first.")
            }
            let folder = folders.path(of: check) + "/results/doubted"
            let (labels, tasks) = try await blocking {
                (
                    try JSONTree(parsing: Data(contentsOf: URL(filePath: folder + "/labels.json"))),
                    try Data(contentsOf: URL(filePath: folder + "/tasks.jsonl"))
                )
            }
            let settings = JSONTree.object([
                "name": .string(draft.name), "policy": .string(draft.policy), "labels": labels,
                "kind": .string(TaskKind.classification.rawValue),
            ])
            let project = try await store.projects.createProject(
                APIDecoder.decode(ProjectDraft.self, from: Data(settings.json.utf8)).validated(), by: owner.id, at: .now
            )
            let buffers = AsyncThrowingStream<ByteBuffer, any Error> {
                $0.yield(ByteBuffer(bytes: tasks))
                $0.finish()
            }
            _ = try await imports.add(
                ImportRequest(filename: "doubted-rows.jsonl"),
                from: ByteStream(declaredLength: nil, buffers: buffers), to: project.id, by: owner)
            check.project = project.id
        }
    }

    func correct(_ id: DataCheck.ID, of owner: User) async throws -> DataCheck {
        try await change(id, of: owner) { check in
            guard let linked = check.project, let settings = check.settings else {
                throw DomainError.conflict("The likely wrong labels have no project yet; create it first.")
            }
            let project = try await store.projects.project(linked)
            let run = DataCheck.Run(check, settings: settings)
            check.state = .correcting
            check.failure = nil
            check.corrected = nil
            start(
                "correct", on: check, of: owner, writing: folders.path(of: check) + "/results/corrected",
                request: { DataCheck.Correction(run, labels: try await settledLabels(in: project, for: owner)) }
            ) { $0.corrected = $1 }
        }
    }

    /// The labels by item ID. They are recorded as seen.
    private func settledLabels(in project: Project, for reader: User) async throws -> [String: String] {
        var filter = TaskFilter()
        filter.state = .settled
        var labels: [String: String] = [:]
        var cursor: TaskCursor? = nil
        repeat {
            let page = try await store.review.searchTasks(
                in: project, matching: filter, order: TaskOrder(), after: cursor, limit: Self.pageSize,
                revealing: true, predictions: nil, for: reader.viewer)
            for task in page.tasks { if let item = task.item { labels[item] = task.detail.consensus?.label } }
            cursor = page.next
        } while cursor != nil
        return labels
    }

    /// Runs a step in the background, moves its files to `destination` and records how it ended.
    private func start<Output: Decodable & Sendable>(
        _ step: String, on check: DataCheck, of owner: User, writing destination: String,
        request: @escaping @Sendable () async throws -> some Encodable & Sendable,
        record: @escaping @Sendable (inout DataCheck, Output) -> Void
    ) {
        runner.start(check.id) {
            do {
                try await runner.run(step, request(), on: check.id, in: folders.path(of: check)) {
                    (output: Output, written) in
                    _ = try await change(check.id, of: owner) { check in
                        try await move(written, to: destination)
                        check.state = .done
                        record(&check, output)
                    }
                }
            } catch {
                guard !Task.isCancelled else { return }
                let message = runner.message(for: error)
                _ = try? await change(check.id, of: owner) {
                    $0.state = .failed
                    $0.failure = message.stored
                }
            }
        }
    }

    private func add(archive bytes: ByteStream, named name: String, to id: DataCheck.ID, of owner: User) async throws
        -> DataCheck
    {
        try await data.withScratchFolder(for: "check") { scratch in
            try await blocking {
                try FileManager.default.createDirectory(atPath: scratch + "/files", withIntermediateDirectories: false)
            }
            _ = try await ReceivedFile(bytes, at: "\(scratch)/files/\(name)", limit: imports.limit, durably: false)
            do {
                try await runner.run("unpack", name, on: id, in: scratch) { (archive: DataCheck.Unpacked, folder) in
                    _ = try await change(id, of: owner) { try await take(archive, from: folder, into: &$0) }
                }
            } catch let failure as CommandFailure {
                throw DomainError(failure, serviceFailure: failure.message)
            }
        }
        return try await check(id, of: owner)
    }

    /// Takes an archive's files with their paths. Its tables and settings also get a name.
    private func take(_ archive: DataCheck.Unpacked, from folder: String, into check: inout DataCheck) async throws {
        let isNamed: (DataCheck.File) -> Bool = { Self.isTable($0.name) || DataCheck.isSettings($0.name) }
        let named = archive.members.filter(isNamed)
        guard !named.isEmpty || archive.hasData else {
            throw DomainError(
                .invalid, "The archive has no table; pack files in one of these formats: \(TableFormat.listedTitles).")
        }
        try requireNoProject(check)
        let names = try Self.names(of: named.map(\.name), besides: check.files)
        for (member, name) in zip(named, names) {
            try requireRoom(for: name, at: member.name, in: check)
            check.files.append(DataCheck.File(name: name, bytes: member.bytes, path: member.name))
        }
        let unread = archive.members.filter { !isNamed($0) }.map(\.name)
        let others = "\(folders.path(of: check))/\(DataCheck.otherFilesFolder)"
        try await blocking {
            let exists = FileManager.default.fileExists(atPath:)
            // Archives of tables may each have a README. In any other archive, such files are the data.
            if named.isEmpty, let taken = unread.first(where: { exists("\(others)/\($0)") }) {
                throw Self.nameIsTaken(taken)
            }
            for path in unread where exists("\(folder)/\(path)") && !exists("\(others)/\(path)") {
                try FolderTree.makeParent(of: "\(others)/\(path)")
                try FileManager.default.moveItem(atPath: "\(folder)/\(path)", toPath: "\(others)/\(path)")
            }
        }
        for (member, name) in zip(named, names) {
            try await move("\(folder)/\(member.name)", to: "\(folders.path(of: check))/files/\(name)")
        }
        check.unread = Array(((check.unread ?? []) + unread).prefix(Self.maxUnreadNames))
    }

    /// `data/train/0.csv` is called `train-0.csv` if all are in `data`, unless another file has such a name.
    private static func names(of paths: [String], besides files: [DataCheck.File]) throws -> [String] {
        let whole = paths.map { $0.split(separator: "/")[...] }
        var short = whole
        while !short.isEmpty, short.allSatisfy({ $0.count > 1 && $0.first == short[0].first }) {
            short = short.map { $0.dropFirst() }
        }
        let isFree = Set(files.map(\.name)).isDisjoint(with: short.map { $0.joined(separator: "-") })
        return try (isFree ? short : whole).map { try filename($0.joined(separator: "-")) }
    }

    private func change(
        _ id: DataCheck.ID, of owner: User, _ body: (inout DataCheck) async throws -> Void
    ) async throws -> DataCheck {
        try await lock.withLock(id.description) {
            // A run that another has replaced must not record its result.
            try Task.checkCancellation()
            var check = try await current(folders.check(id, of: owner.id))
            try await body(&check)
            check.changedAt = .now
            try await folders.save(check)
            return check
        }
    }

    /// A step that is recorded as running, but is not, ended with the server.
    private func current(_ check: DataCheck) -> DataCheck {
        guard [.checking, .correcting].contains(check.state), !runner.isRunning(check.id) else { return check }
        var check = check
        check.state = .failed
        check.failure = Message("The server was restarted meanwhile; try again.").stored
        return check
    }

    private func move(_ path: String, to destination: String) async throws {
        try await blocking {
            try? FileManager.default.removeItem(atPath: destination)
            try FileManager.default.moveItem(atPath: path, toPath: destination)
        }
    }

    private static func filename(_ name: String) throws -> String {
        let name = try FieldRules.name(name, field: "filename", maxLength: maxFilenameBytes)
        guard name.isSafePathComponent, name.utf8.count <= maxFilenameBytes else {
            throw DomainError.invalid("filename", "The file's name is too long, or is not a plain name; rename it.")
        }
        return name
    }

    private static func isTable(_ name: String) -> Bool {
        (try? ImportService.tableExtension(of: name, except: "txt")) != nil
    }

    private func requireNoProject(_ check: DataCheck) throws {
        guard check.project == nil else {
            throw DomainError.conflict(
                "A project is reviewing this dataset's likely wrong labels; start a new check instead.")
        }
    }

    private static func nameIsTaken(_ name: String) -> DomainError {
        DomainError.conflict("The dataset already has a file called \"\(name)\"; rename this one.")
    }

    private func requireRoom(for name: String, at path: String? = nil, in check: DataCheck) throws {
        try requireNoProject(check)
        guard !check.files.contains(where: { $0.name == name || $0.path ?? $0.name == path ?? name }) else {
            throw Self.nameIsTaken(path ?? name)
        }
        guard check.files.count < Self.maxFiles else {
            throw DomainError.conflict("A dataset can have \(Self.maxFiles) files here; join some of them.")
        }
    }
}
