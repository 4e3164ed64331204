import Foundation
import LabelServices
import LabelStore
import MediaStorage
import QuorumCore
import ServiceRecords

/// Imports an uploaded transcript, text or archive with `quorum import`, as far as its recordings are there.
struct CompanionJobHandler: Sendable {
    /// What `quorum import --json` prints.
    private struct Outcome: Decodable {
        let report: [Message]
        let companion: CompanionProgress?
    }

    let store: LabelStore
    let data: DataDirectory
    let media: any MediaStore
    let runner: ChildProcessRunner

    func perform(_ claim: JobClaim, _ source: Source, _ options: CompanionOptions) async throws {
        // Two imports for one recording must not overlap, because one may cut it again.
        while true {
            if let lock = try FileLock(data.blobLock("imports-\(source.project)"), .exclusive) {
                try await importFile(claim, source, options)
                _ = consume lock
                return
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    private func importFile(_ claim: JobClaim, _ source: Source, _ options: CompanionOptions) async throws {
        try await data.withScratchFolder(for: "job-\(claim.job.id)") { folder in
            // Formats are told by their extensions. The rest of the name is the uploader's, and stays out of paths.
            let parts = source.filename.lowercased().split(separator: ".")
            let input = "\(folder)/file.\(parts.suffix(parts.dropLast().last == "tar" ? 2 : 1).joined(separator: "."))"
            let blob = try await media.localPath(of: MediaKey.blob(source.sha256), downloadingTo: input)
            if blob != input {
                try FileManager.default.createSymbolicLink(atPath: input, withDestinationPath: URL(filePath: blob).path)
            }
            let uploader = try await store.sources.uploader(of: source.id)
            let details = source.details
            let cutting = source.cutting
            let values = [
                "as": options.subject, "cut": options.cut, "model": options.model, "author": options.author,
                "channels": cutting.splitsChannels ? "split" : nil, "group": details.group,
                "stream": cutting.stream.map { String($0) }, "language": details.language,
                "licence": details.licence, "consent": details.consent,
            ]
            let request = try ImportRequest(filename: source.filename, values.compactMapValues(\.self))
            let outcome: Outcome = try await runner.run(
                .importUpload(input, in: folder, of: source, as: request, by: uploader), in: folder)
            let progress = outcome.companion ?? CompanionProgress()
            let isUntouched =
                progress.need == .timedWords && !progress.isAligned
                || progress.need != nil && progress.recordings.isEmpty
            try await store.sources.completeImport(
                of: source.id, progress, report: isUntouched ? [] : outcome.report, under: claim, at: .now)
        }
    }
}
