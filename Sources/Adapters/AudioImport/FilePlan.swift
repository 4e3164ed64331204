import AudioChunker
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// One file's content, and what is asked of it.
struct FileRequest: Sendable {
    /// nil to read the file that the project has.
    let path: String?
    let file: NewSource
    /// The details of its chunks, unless it is cut at segments.
    var clip = ClipDetails()
    /// The segments to have, or nil to leave the cuts to the chunker.
    var segments: [Cutting.Segment]?
    /// Whether the tasks must be these segments and no others.
    var isExact = false
}

/// What it takes to meet a `FileRequest`, given what the project has.
struct FilePlan: Sendable {
    let request: FileRequest
    let before: CutSource?
    /// Whether the existing tasks go.
    private(set) var replacesTasks = false
    /// How to cut the file, or nil if the project has all its chunks.
    private(set) var cutting: Cutting?
    private(set) var warnings: [Message] = []
    /// The tasks that stay: that of each segment, or else all of them.
    private var keptTasks: [TaskID?] = []
    /// For each of the cutting's segments, the index of the request's.
    private var missing: [Int] = []
    private var describedTasks: [(task: TaskID, details: ClipDetails)] = []

    /// - Throws: `.conflict` if the project's file cannot get the chunks that it lacks.
    init(_ request: FileRequest, before: CutSource?) throws(StoreError) {
        self.request = request
        self.before = before
        let ready = before?.source.state == .ready ? before : nil
        if let ready, !ready.isUpload || request.segments != nil && ready.source.kind != .audio {
            throw StoreError(.conflict, "The project has this file as \"\(ready.source.filename)\", but not as audio.")
        }
        // All tasks of a source come from one stream.
        let stream =
            before == nil || before?.source.state == .failed
            ? request.file.cutting.stream : before?.source.cutting.stream
        if let before, request.file.cutting.stream ?? stream != stream {
            throw StoreError(
                .conflict,
                "The project already has this file as \"\(before.source.filename)\"; erase it to choose another audio track."
            )
        }
        let asked = request.file.cutting.with(stream: stream)
        guard let segments = request.segments else {
            keptTasks = ready?.parts.filter { !$0.isReplaced }.map(\.task) ?? []
            cutting = ready == nil ? asked : nil
            if let ready, ready.source.cutting != asked {
                warnings = ["the project has it cut in another way, which stays; erase it there to cut it anew"]
            }
            return
        }
        var match = SegmentMatch(segments, in: ready)
        if let ready, Self.mustReplace(ready, match, isExact: request.isExact) {
            replacesTasks = true
            match = SegmentMatch(segments, in: nil)
        }
        keptTasks = match.parts.map { $0?.task }
        missing = match.missing
        for case (let part?, let segment) in zip(match.parts, segments) where part.lacks(segment.details) {
            describedTasks.append((part.task, segment.details))
        }
        guard ready == nil || replacesTasks || !missing.isEmpty else { return }
        if let ready, ready.isMediaErased || ready.isBlobErased {
            throw StoreError(
                .conflict,
                "Audio of \"\(ready.source.filename)\" was erased, so it cannot be cut again; erase the rest of the "
                    + "file and add it anew.")
        }
        cutting = asked
        cutting?.places = .segments(missing.map { segments[$0] })
    }

    /// Segments are added to those of earlier imports, but not to the chunker's own cuts, whose audio they would repeat.
    private static func mustReplace(_ source: CutSource, _ match: SegmentMatch, isExact: Bool) -> Bool {
        let isCovered = match.parts.count { $0 != nil } == source.parts.count { !$0.isReplaced }
        if isExact { return !isCovered || !match.missing.isEmpty }
        let isFromImport = source.source.cutting.kind == .segments || source.parts.contains { $0.item != nil }
        return !isCovered && !isFromImport
    }

    var changesNothing: Bool { cutting == nil && describedTasks.isEmpty }

    /// - Parameter folder: What the media keys of the manifest's chunks start with.
    func change(of id: SourceID, _ manifest: ChunkManifest?, in folder: String, writtenTo output: String) throws
        -> SourceChange
    {
        var change = SourceChange(id: id, file: request.file, before: before)
        change.kind = manifest?.source.kind ?? .audio
        change.duration = manifest?.source.duration ?? before?.source.duration
        change.replacesTasks = replacesTasks
        change.describedTasks = describedTasks
        let (records, segments) = (manifest?.chunks ?? [], cutting?.segments ?? [])
        var clip = request.clip
        // An ID names one task.
        if records.count > 1 { clip.item = nil }
        change.chunks = try records.map { record in
            var details = record.segment.map { segments[$0].details } ?? clip
            details.metadata = details.metadata ?? record.metadata
            return try NewChunk(record.content(in: folder, writtenTo: output), details)
        }
        return change
    }

    /// The task of each requested segment, or else all tasks.
    ///
    /// - Parameter new: The task of each chunk in the manifest.
    func tasks(with new: [TaskID], _ manifest: ChunkManifest?) -> [TaskID?] {
        guard request.segments != nil else { return keptTasks + new }
        var tasks = keptTasks
        for (task, record) in zip(new, manifest?.chunks ?? []) {
            if let segment = record.segment { tasks[missing[segment]] = task }
        }
        return tasks
    }
}
