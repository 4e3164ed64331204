import ArgumentParser
import BatchPrediction
import CSystemCalls
import CommandSupport
import DataMeasures
import Exporter
import Foundation
import LabelStore
import LabelWorker
import MediaStorage
import ModelClient
import ModelRuntime
import Publishing
import QuorumCore
import ServiceRecords

/// `quorum export`: writes a frozen dataset version as files a training job reads.
struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Export a frozen dataset version for training.",
        usage: """
            quorum export [<options>] --project <project> --version <version> --format <format> --out <destination>
            quorum export <subcommand>
            """,
        discussion: """
            \(ExportFormat.allCases.map { "\($0.rawValue): \($0.info.summary)" }.joined(separator: "\n"))

            Every export also contains manifest.json (rows, size and SHA-256 of each file), lineage.jsonl (where each \
            example comes from), README.md (the dataset card) and croissant.json (machine-readable metadata). It is \
            written atomically, and the same version gives the same bytes unless word times have been added. After a \
            crash, run the same command again to resume.
            """,
        subcommands: [ExportVerifyCommand.self, ExportPublishCommand.self])

    /// An export frees and allocates large buffers all the time. Reusing them avoids page faults.
    private static let retainedFreeBytes: Int32 = 32 << 20
    /// Larger blocks, such as a shard's row buffer, go back to the system. Otherwise each thread's heap would keep one.
    private static let minReturnedBlockBytes: Int32 = 12 << 20

    @OptionGroup var location: DataFolderOptions

    @Option(help: "Name or id of the project.")
    var project: String

    @Option(help: "Name (v1), tag or digest of the version.")
    var version: String

    @Option(help: "The file format.")
    var format: ExportFormat

    @Option(
        help: ArgumentHelp(
            "A new or empty folder, FILE.zip, FILE.tar or s3://BUCKET/PREFIX. Optional with --push.",
            valueName: "destination"))
    var out: String?

    @Option(
        help: ArgumentHelp(
            "The target size of a shard, such as 200MB. The default depends on the format.", valueName: "bytes"),
        transform: { text in
            guard let bytes = Int(text) ?? ByteSize.bytes(text) else {
                throw ValidationError("give a size such as 200MB")
            }
            return Int64(bytes)
        })
    var shardSize: Int64?

    @Option(
        help: ArgumentHelp(
            "First find the word times of transcripts that have none, with a Whisper such as openai/whisper-small or "
                + "the folder of a tuned one.", valueName: "model"),
        transform: { try LocalWhisper(argument: $0, remedy: "give") })
    var align: LocalWhisper?

    @OptionGroup var threads: ThreadOptions
    @OptionGroup var memory: MemoryOptions
    @OptionGroup(title: "Content") var content: ExportContentOptions
    @OptionGroup(title: "Limits of the style captions") var captions: CaptionOptions
    @OptionGroup(title: "Features") var features: FeatureArguments
    @OptionGroup(title: "Quality gate") var gate: GateOptions
    @OptionGroup(title: "Publishing") var publishing: PublishOptions
    @OptionGroup var record: ExportRecordOptions

    @Flag(help: "Write lines such as \"progress 0.25\" to standard error.")
    var progress = false

    @Flag(help: "Print the manifest, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard try format.usesWordTimes(with: options()) || align == nil else {
            throw ValidationError("--align: \(ExportFormat.noWordTimes.text)")
        }
        guard out == nil else { return }
        guard publishing.push != nil else { throw ValidationError("Give a destination with --out or --push.") }
        guard publishing.dvc == nil else { throw ValidationError("--dvc needs --out, whose files DVC will track") }
    }

    func run() async throws {
        Self.tuneAllocators()
        let progressLine = ExportProgressLine(printsLines: progress, isQuiet: json)
        do {
            try memory.apply(to: InputSize(versionIn: location.folder), json: json)
            var folder = location.folder
            folder.readsInOrder = true
            let publication = try await folder.withStoreAndMedia { store, media in
                try await export(from: store, media: media, progressLine: progressLine)
            }
            progressLine.clear()
            try show(publication)
        } catch {
            progressLine.clear()
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }

    private static func tuneAllocators() {
        keep_free_memory(retainedFreeBytes)
        return_blocks_from(minReturnedBlockBytes)
        // Arrow's own allocator would keep a second set of free blocks for each thread.
        setenv("ARROW_DEFAULT_MEMORY_POOL", "system", 0)
    }

    /// Runs the export. SIGINT and SIGTERM cancel it without leaving files behind.
    private func export(
        from store: LabelStore, media: any MediaStore, progressLine: ExportProgressLine
    ) async throws -> Publication {
        let plan = try publishing.plan(out: out)
        var requested = try options(defaultURL: plan.repositoryURL)
        let frozen = try await store.version(version, ofProject: project)
        try await requested.filter.resolveModel(for: frozen, in: store)
        let settings = try await store.versions.project(of: frozen.id)
        let subject = try ExportSubject(format, options: requested, of: settings)
        if let warning = try await GraderWarning(on: format, options: requested, of: settings, in: store) {
            let text =
                "warning: The rows teach a model to answer the question \"\(warning.question)\". To train on the chats "
                + "themselves, choose them with an option such as --keep \(warning.condition). To train a grader "
                + "without this warning, add --question \(warning.question)."
            FileHandle.standardError.write(Data((TerminalText.plain(text) + "\n").utf8))
        }
        requested.question = subject.questionName
        let resolved = requested
        let recordings: any RecordingFiles =
            media.isRemote ? RemoteRecordings(media) : MediaFolder(path: "\(media.name)/\(MediaKey.media.dropLast())")
        let gate = try gate.makeGate(for: format, store: store, media: media, threads: threads.count, isQuiet: json)
        let identity = ExportIdentity(
            project: settings.name, version: frozen.name, digest: frozen.digest,
            format: format.rawValue, options: resolved)
        return try await Publisher.runCommand(plan, showsProgress: !json && !progress) { publisher in
            try await publisher.export(identity) { folder in
                try await addWordTimes(to: frozen, in: store, media: media)
                let result = try await Exporter.export(
                    frozen.id, from: store, media: recordings, format: format, to: folder, options: resolved,
                    threads: threads.count, gate: gate, progress: progressLine.show)
                progressLine.clear()
                Self.warn(result.notices)
                return result
            } onArrival: { result, location in
                try await record.save(result.record(destination: location.address), in: store)
            }
        }
    }

    private func addWordTimes(to version: DatasetVersion, in store: LabelStore, media: any MediaStore) async throws {
        guard let align else { return }
        let status = StatusLine(isShown: !json, printsLines: false)
        defer { status.clear() }
        let audio = ChunkAudio(store: media, scratch: FileManager.default.temporaryDirectory.path)
        let aligner = WhisperAligner(align, audio: audio)
        try await aligner.addWordTimes(to: version, format: format, question: content.question, in: store) {
            status.show("Finding word times: \(Int($0 * 100)) %", fraction: $0)
        }
    }

    private func options(defaultURL: String? = nil) throws -> ExportOptions {
        var content = content
        content.url = content.url ?? defaultURL
        do {
            var options = try ExportOptions(
                shardSize: shardSize, features: features.options, columns: content.columns, filter: content.filter(),
                metadata: content.metadata(), tags: content.tags)
            options.question = content.question
            options.choose(content.style, limits: captions.limits)
            try options.validate()
            return options
        } catch {
            throw ValidationError(error.description)
        }
    }

    private static func warn(_ warnings: [String]) {
        for warning in warnings { FileHandle.standardError.write(Data("warning: \(warning)\n".utf8)) }
    }

    private func show(_ publication: Publication) throws {
        let manifest = publication.manifest
        let truncation = FeatureOptions.truncationWarning(count: manifest.truncated ?? 0)
        Self.warn([truncation].compactMap(\.self) + (manifest.warnings ?? []))
        if json {
            FileHandle.standardOutput.write(Data(try manifest.json()))
            return
        }
        for split in manifest.splits {
            let shards = split.shards == 1 ? "1 shard" : "\(split.shards) shards"
            let examples = split.rows == 1 ? "1 example" : "\(split.rows) examples"
            print("\(split.name.rawValue): \(examples), \(split.bytes) bytes, \(shards)")
        }
        if let question = manifest.options?.question { print("Question: \(question)") }
        if let model = manifest.options?.filter.sinceModel { print("Since model: \(model)") }
        for condition in manifest.options?.filter.keep ?? [] { print("Keep: \(condition)") }
        if let filtered = manifest.filtered { print("Filtered out: \(filtered)") }
        for skipped in manifest.skipped ?? [] { print("Skipped (\(skipped.reason)): \(skipped.rows)") }
        if let tags = manifest.removedTags { print("Tags removed: \(tags)") }
        if let judge = manifest.judgeSummary { print(TerminalText.plain("Judge: \(judge)")) }
        publishing.show(publication)
        if let usageSummary = memory.usageSummary { print(usageSummary) }
    }
}

extension ExportFormat: ExpressibleByArgument {}
