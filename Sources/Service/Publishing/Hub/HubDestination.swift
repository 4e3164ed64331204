internal import Exporter
internal import NIOCore
internal import OutboundHTTP
internal import QuorumCore
internal import Synchronization

/// A dataset repository on the Hugging Face Hub. A push uploads the large files, commits, and then tags the commit.
final class HubDestination: Destination {
    private static let maxFilesPerFolder = 10_000
    private static let maxRestarts = 3

    private let settings: HubSettings
    /// Whether the export may become public.
    private let allowsPublic: Bool
    private let warn: @Sendable (String) -> Void
    /// The first commit of a repository that this run created, until the push begins.
    private let unusedCommit = Mutex<String?>(nil)

    init(settings: HubSettings, allowsPublic: Bool, warn: @escaping @Sendable (String) -> Void) {
        self.settings = settings
        self.allowsPublic = allowsPublic
        self.warn = warn
    }

    /// Creates a missing repository, because nothing else shows whether the token may do so.
    func prepare(for export: ExportIdentity) async throws {
        try await withClient { client in
            let isMissing = try await client.repositoryInfo() == nil
            let isCreated = if isMissing { try await client.createRepository(isPrivate: !allowsPublic) } else { false }
            let repository = try await checkedRepository(client)
            try await client.checkWriteAccess()
            _ = try await HubContents(at: repository.sha, client: client)
            // Somebody else may have committed since the repository was created.
            if isCreated, try await client.paths(at: repository.sha).isSubset(of: [".gitattributes"]) {
                unusedCommit.withLock { $0 = repository.sha }
            }
        }
    }

    /// Deletes the repository, but only if this run created it and nobody has committed to it.
    func abandon() async {
        guard let commit = unusedCommit.withLock({ $0.take() }) else { return }
        do {
            try await withClient { client in
                if try await client.repositoryInfo()?.sha == commit { try await client.deleteRepository() }
            }
        } catch {
            warn("the empty repository \(settings.webURL) was created for this export, and could not be deleted")
        }
    }

    func publish(_ export: LocalExport, progress: TransferProgress) async throws -> ExportLocation {
        try checkFolderSizes(of: export)
        return try await withClient { client in
            if let card = export.contentFiles.first(where: { $0.path == "README.md" }) {
                try await client.validateCard(String(decoding: try await export.content(of: card), as: UTF8.self))
            }
            // From here on the repository stays, so that a rerun can reuse the uploaded files.
            unusedCommit.withLock { $0 = nil }
            // A conflict means that someone else committed, or that a request succeeded but its response was lost.
            // Starting over is right in both cases, because a push only sends what is still missing.
            for _ in 0..<Self.maxRestarts {
                do {
                    return .hub(try await push(export, with: client, progress: progress))
                } catch let error as PublishError {
                    guard error.code == .conflict else { throw error }
                }
            }
            return .hub(try await push(export, with: client, progress: progress))
        }
    }

    private func push(
        _ export: LocalExport, with client: HubClient, progress: TransferProgress
    ) async throws -> HubRevision {
        let repository = try await checkedRepository(client)
        var series = try await planCommits(of: export, after: repository.sha, with: client, progress: progress)
        let largeFiles = series.operations.compactMap { operation -> LocalExport.File? in
            if case .addLarge(let file) = operation { file } else { nil }
        }
        try await LFSUpload(client: client, export: export, progress: progress).upload(largeFiles)
        var head = repository.sha
        while let (operations, part) = series.next {
            let summary = "Export \(export.identity.title)" + (part.map { ", part \($0)" } ?? "")
            let start = ContinuousClock.now
            do {
                head = try await client.commit(operations, of: export, summary: summary, parent: head)
            } catch let error as PublishError where [.unreachable, .failed].contains(error.code) {
                guard series.shrink() else { throw error }
                continue
            }
            series.advance(after: .now - start)
            progress.advance(by: operations.reduce(0) { $0 + $1.inlineBytes })
        }
        // Without the prefix, huggingface_hub would take the 64 digits for a commit id.
        let tag = "sha256-" + export.identity.digest
        try await point(tag, at: head, of: export, with: client)
        return HubRevision(
            repository: settings.repository, url: settings.webURL, isPrivate: repository.private, commit: head, tag: tag
        )
    }

    private func planCommits(
        of export: LocalExport, after parent: String, with client: HubClient, progress: TransferProgress
    ) async throws -> CommitSeries {
        let contents = try await HubContents(at: parent, client: client)
        var additions: [CommitOperation] = []
        for files in export.contentFiles.batches(maxCount: HubClient.maxFilesPerQuery) {
            for (file, addition) in zip(files, try await client.additions(for: files, of: export)) {
                if addition.isUnchanged {
                    progress.advance(by: file.bytes)
                } else {
                    additions.append(addition.operation)
                }
            }
        }
        let manifest = try await client.additions(for: [export.manifestFile], of: export)[0]
        return try contents.commits(for: export, additions: additions, manifest: manifest)
    }

    /// Tags the commit, unless the tag already leads to this export.
    private func point(
        _ tag: String, at commit: String, of export: LocalExport, with client: HubClient
    ) async throws {
        let tagged = try await client.download(Manifest.fileName, at: tag)
        guard tagged != export.manifestBytes else { return }
        if tagged != nil { try await client.deleteTag(tag) }
        try await client.createTag(tag, at: commit, message: export.identity.title)
        if tagged != nil { warn("the tag \(tag) pointed to another export of this version, and has been moved") }
    }

    private func checkedRepository(_ client: HubClient) async throws -> HubClient.RepositoryInfo {
        guard let repository = try await client.repositoryInfo() else {
            throw PublishError(
                .refused, settings.webURL, "the repository is not visible with this token",
                remedy: "check that HF_TOKEN may read and write \(settings.repository)")
        }
        guard repository.private || allowsPublic else {
            throw PublishError(
                .publicRepository, settings.webURL, "the repository is public, so anyone could download the export",
                remedy: "add \(option: .public) if you intend that, or push to a private repository")
        }
        return repository
    }

    private func checkFolderSizes(of export: LocalExport) throws {
        let folders = Dictionary(grouping: export.files) { $0.path.split(separator: "/").dropLast() }
        guard let count = folders.values.map(\.count).max(), count > Self.maxFilesPerFolder else { return }
        throw PublishError(
            .failed, settings.webURL,
            "the export has \(count) files in one folder, and the Hub allows \(Self.maxFilesPerFolder)",
            remedy: "choose a format with fewer files, such as parquet, or raise \(option: .shardSize)")
    }

    private func withClient<Value>(_ body: (HubClient) async throws -> Value) async throws -> Value {
        try await OutboundClient(idleTimeout: .seconds(120)).withShutdown { http in
            try await body(HubClient(settings: settings, http: http, warn: warn))
        }
    }
}
