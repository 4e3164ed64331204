internal import LabelStore
internal import QuorumCore

/// A record on its way to its shard.
struct PendingRecord: Sendable {
    var record: ExportRecord
    let slot: ShardPlan.Slot
    /// The `contentHash` of the stored recording; nil if none was read.
    var recordingHash: UInt64?
    /// What an utterance is cut from.
    var wholeChunk: SharedRecording?
}

/// Does the work on an example that can run in parallel: reading and transcoding its recording, and computing features.
struct RecordLoader: Sendable {
    private let media: any RecordingFiles
    private let format: any DatasetFormat
    private let keepsRecordings: Bool
    private let features: FeatureOptions?
    private let extractor: FeatureExtractor?

    init(media: any RecordingFiles, format: any DatasetFormat, features: FeatureOptions?) {
        self.media = media
        self.format = format
        keepsRecordings = type(of: format).info.needsRecordings
        self.features = features
        extractor = features.map { FeatureExtractor($0) }
    }

    /// The approximate number of bytes that loading adds to a record; zero if there is nothing to load.
    func cost(of item: PendingRecord) -> Int {
        guard item.slot.mediaSize > 0, let span = item.record.example.audio else { return Int(item.slot.mediaSize) }
        let size = item.record.example.utterance?.share(of: item.slot.mediaSize) ?? item.slot.mediaSize
        return Int(size) + (features?.byteCount(for: span) ?? 0)
    }

    func load(_ item: inout PendingRecord) async throws(ExportError) {
        let example = item.record.example
        guard item.slot.mediaSize > 0 else { return }
        try ExportError.checkCancellation()
        let chunk = example.chunkDescription
        var remaining = item.slot.mediaSize
        for (index, file) in example.task.files.enumerated()
        where type(of: format).info.forms.holds(file.type.hasPrefix("image/") ? .image : .audio) {
            let bytes = try await media.bytes(of: file, chunk: chunk)
            item.record.files.append(LoadedFile(file, bytes: bytes, at: index, of: example))
            remaining -= Int64(file.bytes)
        }
        guard let span = example.audio else { return }
        let recording: MediaFile
        if let utterance = example.utterance, let whole = item.wholeChunk {
            recording = try await whole.read(span, size: remaining, chunk: chunk, from: media)
                .excerpt(utterance.samples, chunk: chunk)
        } else {
            recording = try await media.read(span, size: remaining, chunk: chunk)
        }
        item.recordingHash = recording.contentHash
        item.record.features = try extractor?.features(of: recording, chunk: chunk)
        if keepsRecordings { item.record.media = try format.transcode(recording, of: example) }
    }
}
