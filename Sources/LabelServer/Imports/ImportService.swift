import DatasetReader
import Foundation
import LabelServices
import LabelStore
import LabelWorker
import Logging
import MediaStorage
import QuorumCore
import ServiceRecords
import TableIO
import Transcripts

/// Imports tables of items, predictions and annotations.
///
/// Files are parsed by `quorum import` in a child process, because the Parquet reader is not hardened against untrusted
/// input.
struct ImportService: Sendable {
    private static let extensions = TableFormat.allCases.flatMap(\.extensions) + ["txt"]
    /// CoNLL files are also named after their split.
    private static let tokenExtensions = CoNLLFile.fileExtensions.sorted() + ["train", "dev", "test", "testa", "testb"]
    let store: LabelStore
    let data: DataDirectory
    let runner: ChildProcessRunner
    let limit: UploadLimit
    /// Where in S3 imports may come from, if anywhere.
    let importFolder: S3Folder?
    private let maxMemoryBytes: Int64
    private let lock = KeyedLock()

    private var staged: StagedFiles { StagedFiles(data: data) }

    init(
        _ settings: WorkerSettings, limit: UploadLimit, importFolder: S3Folder?, store: LabelStore, data: DataDirectory,
        logger: Logger
    ) {
        self.importFolder = importFolder
        self.store = store
        self.data = data
        runner = ChildProcessRunner(settings, data: data, logger: logger)
        self.limit = limit
        maxMemoryBytes = settings.jobMemory
    }

    /// - Throws: `DomainError` that names the invalid row and column. Nothing is imported unless it says otherwise.
    func add(
        _ table: ImportRequest, from bytes: ByteStream, to project: ProjectID, by manager: User
    ) async throws -> ImportResult {
        try await withFile(of: table) { file in
            _ = try await ReceivedFile(bytes, at: file.path, limit: limit, durably: false)
            return try await add(file, to: project, by: manager)
        }
    }

    /// Imports a prefix or an object in S3. The server copies it, so that the child process needs no credentials for it.
    func add(
        _ table: ImportRequest, from location: String, to project: ProjectID, by manager: User
    ) async throws -> ImportResult {
        guard let source = try importFolder?.folder(at: location, field: "from") else {
            throw DomainError.invalid(
                "from", "This server does not import from S3; ask its operator for \(option: .importFrom).")
        }
        return try await data.withScratchFolder(for: "import") { folder in
            let path: String
            do {
                path = try await source.download(into: folder + "/files", maxBytes: limit.bytes)
            } catch let error as MediaError where [.missing, .refused].contains(error.code) {
                throw DomainError.invalid("from", "\(error)")
            }
            let file = TableFile(request: table, folder: folder, path: path)
            return try await add(file, to: project, by: manager)
        }
    }

    /// Imports a file that `preview` kept. After an error it is still there, so that other options can be tried.
    func add(
        _ table: ImportRequest, previewedAs id: String, to project: ProjectID, by manager: User
    ) async throws -> ImportResult {
        let owner = StagedFiles.Owner(project: project, user: manager.id)
        return try await withFile(of: table) { file in
            try await staged.link(id, of: owner, to: file.path)
            let result = try await add(file, to: project, by: manager)
            if !table.isDryRun { try await staged.remove(id, of: owner) }
            return result
        }
    }

    /// Reads the start of a file, and keeps the file under the returned ID.
    func preview(
        _ table: ImportRequest, from bytes: ByteStream, in project: ProjectID, by manager: User
    ) async throws -> (TablePreview, id: String) {
        try await withFile(of: table) { file in
            let preview = try await preview(file, from: bytes, in: project)
            return (preview, try await staged.keep(file.path, for: .init(project: project, user: manager.id)))
        }
    }

    /// Reads the start of a file that has no project yet, and does not keep it.
    func preview(_ table: ImportRequest, from bytes: ByteStream) async throws -> TablePreview {
        try await withFile(of: table) { try await preview($0, from: bytes, in: nil) }
    }

    private func preview(_ file: TableFile, from bytes: ByteStream, in project: ProjectID?) async throws -> TablePreview
    {
        _ = try await ReceivedFile(bytes, at: file.path, limit: limit, durably: false)
        // Previews have their own queue, so that they do not wait for a long import.
        return try await lock.withLock("preview") {
            try await run(file, in: project, isPreview: true, as: TablePreview.self, crashAdvice: "Try again.")
        }
    }

    func discardPreview(_ id: String, in project: ProjectID, by manager: User) async throws {
        try await staged.remove(id, of: .init(project: project, user: manager.id))
    }

    /// The extension of a table, followed by that of its compression if it has one.
    ///
    /// - Throws: `DomainError` if the file is not a table.
    static func tableExtension(of filename: String, except refused: String? = nil) throws -> String {
        let fileExtension = TableFormat.extension(of: filename)
        guard extensions.contains(fileExtension), fileExtension != refused,
            let start = filename.lowercased().range(of: "." + fileExtension, options: .backwards)
        else {
            throw DomainError.invalid(
                "filename",
                "\"\(filename)\" is not a supported table; its extension must be one of "
                    + "\(TableFormat.listedExtensions()).")
        }
        return String(filename.lowercased()[start.lowerBound...].dropFirst())
    }

    /// A table in a work folder, and how to read it.
    private struct TableFile {
        let request: ImportRequest
        let folder: String
        let path: String

        var name: String { request.filename }
    }

    /// Calls `body` with a place for the file.
    private func withFile<Value>(
        of table: ImportRequest, _ body: (TableFile) async throws -> Value
    ) async throws -> Value {
        let filename = table.filename
        let fileExtension =
            try (Self.tokenExtensions + TranscriptFormat.fileExtensions + FileKind.commonExtensions).first {
                filename.lowercased().hasSuffix(".\($0)")
            }
            ?? Archive.fileExtension(of: filename) ?? Self.tableExtension(of: filename)

        return try await data.withScratchFolder(for: "import") { folder in
            try await body(
                TableFile(request: table, folder: folder, path: "\(folder)/rows.\(fileExtension)")
            )
        }
    }

    private func add(_ file: TableFile, to project: ProjectID, by manager: User) async throws -> ImportResult {
        // Imports are disk-bound, so run one at a time.
        try await lock.withLock("import") {
            if file.request.isDryRun {
                return try await run(file, in: project, as: ImportCheckResult.self, crashAdvice: "Try again.")
                    .result
            }
            return try await run(
                file, in: project, by: manager.id, as: ImportResult.self,
                crashAdvice: "Some rows may have been imported. Import the file again, or in smaller parts; existing "
                    + "rows are kept.")
        }
    }

    /// - Parameter crashAdvice: What to do if the server fails.
    private func run<Output: Decodable & Sendable>(
        _ file: TableFile, in project: ProjectID?, by actor: UserID? = nil, isPreview: Bool = false, as _: Output.Type,
        crashAdvice: Message
    ) async throws -> Output {
        let job = ChildJob<Output>.importFile(
            file.path, in: file.folder, as: file.request, to: project, by: actor, isPreview: isPreview)
        do {
            return try await runner.run(job, in: file.folder)
        } catch let failure as CommandFailure where failure.crash == .allocationFailed {
            let limit: Message = "the memory limit of \(maxMemoryBytes / 1_000_000) MB"
            let kept: Message = Output.self == ImportResult.self ? " Any rows that were imported so far are kept." : ""
            throw DomainError(.invalid, "\(file.name): it expands beyond \(limit); split it into smaller files.\(kept)")
        } catch let failure as CommandFailure {
            let cause: Message =
                failure.crash != nil ? "Reading the file was stopped or crashed." : "The server failed."
            throw DomainError(failure, serviceFailure: "\(cause) \(crashAdvice)")
        }
    }
}
