internal import QuorumCore
internal import ServiceRecords

/// The file of a chunk, which is read once for all the utterances that are cut from it.
actor SharedRecording {
    private static let reader = BlockingIOExecutor()

    private var reading: Task<Result<MediaFile, ExportError>, Never>?

    func read(_ span: AudioSpan, size: Int64, chunk: String, from media: any RecordingFiles) async throws(ExportError)
        -> MediaFile
    {
        let task =
            reading
            ?? Task.detached(executorPreference: Self.reader) { () async -> Result<MediaFile, ExportError> in
                do throws(ExportError) {
                    return .success(try await media.read(span, size: size, chunk: chunk))
                } catch {
                    return .failure(error)
                }
            }
        reading = task
        let outcome = await withTaskCancellationHandler(operation: { await task.value }, onCancel: { task.cancel() })
        return try outcome.get()
    }
}
