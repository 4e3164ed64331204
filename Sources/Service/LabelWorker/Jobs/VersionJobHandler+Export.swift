import DatasetReader
import Exporter
import Foundation
import LabelServices
import LabelStore
import Logging
import MediaStorage
import ModelClient
import Publishing
import QuorumCore
import ServiceRecords

extension VersionJobHandler {
    /// Runs an export job and reports it to OpenLineage.
    ///
    /// A stored export is reused if it went through the same quality gate: the checks that can stop an export.
    func export(_ claim: JobClaim, onProgress: @escaping JobProgressHandler, logger: Logger) async throws {
        let job = claim.job
        onProgress(.measuring, 0)
        let version = try await frozenVersion(of: job)
        let project = try await store.projects.project(version.project)
        guard let format = job.format else { throw CommandFailure.permanent("The job has no format; export again.") }
        var request = try job.options.map { try ExportRequest(storedJSON: $0) } ?? ExportRequest(format: format)
        let name = job.exportName ?? format
        // A name other than the plain format means that the job had options. If an erasure has cleared them, fail
        // rather than export without the filters.
        guard job.options != nil || name == format else {
            throw CommandFailure.permanent("Data in this version has been erased; run the job again.")
        }
        // The command could neither find Python nor share a model that is loaded already.
        if let model = request.align.take() {
            try await align(version, for: request, with: model, onProgress: onProgress)
        }
        let prefix = MediaKey.export(version.digest, format: name)
        if let gate = try await storedGate(at: prefix, of: version), request.isSatisfied(by: gate) {
            return try await record(gate, of: claim)
        }
        let identity = ExportIdentity(
            project: project.name, version: version.name, digest: version.digest, format: format)
        let lineage = OpenLineageEmitter(
            settings.openLineage, now: { .now },
            warn: { logger.warning("Lineage event lost", metadata: ["reason": "\($0)"]) })
        try await lineage.track(identity) {
            let manifest = try await write(
                request, of: version, to: prefix, claim: claim, onProgress: onProgress)
            return Publication(manifest: manifest, locations: [ExportLocation("\(media.name)/\(prefix)")])
        }
    }

    private func align(
        _ version: DatasetVersion, for request: ExportRequest, with name: String, onProgress: JobProgressHandler
    ) async throws {
        guard let format = ExportFormat(rawValue: request.format) else {
            throw CommandFailure.permanent("The job has no format; export again.")
        }
        let audio = StoredAudio(runner, data: data, media: media, quorumURL: nil, token: Secret())
        do {
            try await SpeechModels(settings, store: store, media: media).withModel(name, of: version.project) { model in
                try await WhisperAligner(model, audio: audio)
                    .addWordTimes(to: version, format: format, question: request.question, in: store) {
                        onProgress(.measuring, $0)
                    }
            }
        } catch let error as DatasetError {
            throw CommandFailure.permanent(error.explanation)
        } catch let error as ExportError {
            throw CommandFailure.permanent(error.explanation)
        }
    }

    /// Runs `quorum export` and stores its files.
    private func write(
        _ request: ExportRequest, of version: DatasetVersion, to prefix: String, claim: JobClaim,
        onProgress: @escaping JobProgressHandler
    ) async throws -> Manifest {
        let job = claim.job
        return try await data.withScratchFolder(resuming: job.id) { folder in
            let output = folder + "/export"
            // A killed attempt may have finished writing, and the command does not overwrite a folder.
            try? await blocking { try FileManager.default.removeItem(atPath: output) }
            try await runExport(request, of: claim, to: output, recordedAs: prefix) {
                onProgress(.writing, $0)
            }
            onProgress(.storing, 1)
            let manifest = try await blocking { try ExportInventory(folder: output).manifest }
            try await replaceExport(at: prefix, with: output, of: version, by: job.id)
            if let gate = manifest.gate { try await record(gate, of: claim) }
            return manifest
        }
    }

    /// Writes the job's version to a new folder.
    ///
    /// - Parameter destination: What lineage calls the export.
    func runExport(
        _ request: ExportRequest, of claim: JobClaim, to output: String, recordedAs destination: String,
        onProgress: @escaping @Sendable (Double) -> Void
    ) async throws {
        let version = try await frozenVersion(of: claim.job)
        let refusal: GateResult? = try await data.withScratchFolder(for: "job-\(claim.job.id)") { logs in
            try await runner.run(
                .export(version, as: request, to: output, recordedAs: destination), in: logs, onProgress: onProgress)
        }
        guard let gate = refusal else { return }
        try await record(gate, of: claim)
        throw claim.job.kind == .train ? CommandFailure.sharedSound : CommandFailure(stoppedBy: gate, version: version)
    }

    private func replaceExport(at prefix: String, with folder: String, of version: DatasetVersion, by job: JobID)
        async throws
    {
        if media.isRemote {
            // A manifest marks an export as complete. Remote files are replaced one by one, so remove it first.
            try await media.remove("\(prefix)/\(Manifest.fileName)")
            try await media.removeAll(prefix + "/")
        }
        try await publish(folder, of: version, by: job, as: prefix, last: Manifest.fileName)
    }

    /// The gate result of a stored export; nil if there is no such export, it has no result, it predates an erasure,
    /// or a new one would remove other tags, or have other word times or accepted problems.
    private func storedGate(at prefix: String, of version: DatasetVersion) async throws -> GateResult? {
        guard let json = try await media.bytes(of: "\(prefix)/\(Manifest.fileName)") else { return nil }
        guard let manifest = try? Manifest(json: json), (manifest.version.erased ?? 0) == version.erasedCount else {
            return nil
        }
        // Formats with styles, RTTM's names and estimated word times have changed between releases.
        let hasStyles = ExportStyle.allCases.contains { $0.formats.contains(manifest.format) }
        let usesWordTimes = manifest.format.usesWordTimes(with: manifest.options ?? ExportOptions())
        if hasStyles || usesWordTimes || manifest.format.rawValue == "rttm",
            manifest.generator != Manifest.generatorName
        {
            return nil
        }
        if let options = manifest.options, options.tags != .keep {
            let tags = try await store.projects.transcriptionAids(of: version.project).allTags
            guard manifest.projectTags == tags else { return nil }
        }
        if usesWordTimes {
            guard try await manifest.timingRevision == store.sources.timingRevision(of: version.id) else { return nil }
        }
        let accepted = try await store.versions.acceptedProblems(of: version.id).map { GateResult.Accepted($0) }
        return accepted == (manifest.gate?.accepted ?? []) ? manifest.gate : nil
    }

    private func record(_ gate: GateResult, of claim: JobClaim) async throws {
        try await store.jobs.recordVerdict(gate.verdict.rawValue, gate: gate.storedJSON(), of: claim)
    }
}

extension CommandFailure {
    fileprivate init(stoppedBy gate: GateResult, version: DatasetVersion) {
        let findings = gate.failures.map(\.description).joined(separator: "; ")
        self = .permanent(
            "The quality gate stopped the export of \(version.name): \(findings). Fix the data and freeze a new "
                + "version, export anyway with a \"reason\", or choose other checks with \"fail_on\".")
    }
}
