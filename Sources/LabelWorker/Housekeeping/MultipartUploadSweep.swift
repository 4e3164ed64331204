import LabelServices
import MediaStorage
import QuorumCore

/// Aborts multipart uploads left by killed processes. They do not appear in listings but use space.
struct MultipartUploadSweep: MaintenanceTask {
    /// Longer than any live upload takes.
    private static let minAge: Duration = .seconds(86_400)

    let name = "abort unfinished transfers"
    let media: any MediaStore

    func run() async throws {
        let cutoff = Timestamp.now.advanced(by: .zero - Self.minAge)
        // The empty prefix matches every key.
        try await media.abortMultipartUploads("", before: cutoff)
    }
}
