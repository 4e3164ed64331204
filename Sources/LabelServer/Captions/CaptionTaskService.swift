import Hummingbird
import Importer
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// Turns captioned files into tasks, and reads their captions with the corrections.
struct CaptionTaskService: Sendable {
    private static let recordingNeeded = Problem(
        .conflict, "The recording was deleted once its captions were written; send the file again.",
        code: "recording_needed", field: "body")

    let uploads: UploadService

    private var store: LabelStore { uploads.store }

    /// Makes a captioned file a source of its project. If this throws, nothing of the upload is kept.
    ///
    /// - Parameters:
    ///   - bytes: The file again, or nil.
    ///   - metadata: What the file is uploaded as.
    func addTasks(from file: CaptionJob, bytes: ByteStream?, _ metadata: UploadMetadata, by manager: MemberContext)
        async throws
    {
        func link(_ upload: ReceivedFile?) async throws {
            let isLinked = try await store.sources.addTasks(
                fromCaptions: file.job.id, received: upload.map { ($0.sha256, $0.bytes) }, details: metadata.details,
                in: manager.project, by: manager.user.id, dividing: DividedCaptions.drafts, at: .now)
            guard isLinked else { throw Self.recordingNeeded }
        }
        let needsRecording = try await store.sources.needsRecording(ofCaptions: file.job.id, in: manager.project)
        if let bytes {
            if needsRecording { return try await uploads.keep(bytes, metadata, in: manager.project, enqueue: link) }
            // The project has the recording, so this copy takes none of its quota.
            try await uploads.data.withScratchFolder(for: "upload") { folder in
                let copy = try await ReceivedFile(bytes, at: folder + "/file", limit: uploads.limit, durably: false)
                try file.check(isFileWithHash: copy.sha256)
            }
        }
        try await link(nil)
        uploads.onJobQueued()
    }

    func progress(of files: [CaptionJob]) async throws -> [JobID: CaptionTasks] {
        try await store.sources.tasks(ofCaptions: files.map(\.job.id))
    }

    func filesLackingCorrections(in project: ProjectID) async throws -> Set<JobID> {
        try await store.sources.captionsLackingCorrections(in: project)
    }

    /// Returns what a model heard in a file with each label in place of its draft, or nil if no label changes anything.
    func correctedTranscript(of file: CaptionJob, for viewer: Viewer) async throws -> CaptionTranscript? {
        let (id, project) = (file.job.id, file.job.project)
        guard let corrections = try await store.review.corrections(ofCaptions: id, in: project, for: viewer) else {
            return nil
        }
        return DividedCaptions.applying(corrections, to: try await store.captions.transcript(of: id, in: project))
    }
}
