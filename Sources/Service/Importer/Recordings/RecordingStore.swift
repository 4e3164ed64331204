package import LabelStore
package import QuorumCore
package import ServiceRecords

/// Stores and cuts recordings for an import. It is a protocol because decoding and media storage lie above this module.
package protocol RecordingStore: Sendable {
    /// Adds recordings with a task for each chunk. Whatever the project already has is left as it is, so a call can be
    /// repeated, for example after a crash. A recording that the project has gets the segments that it lacks.
    ///
    /// - Returns: One outcome for each recording, in order.
    func add(_ recordings: [NewRecording], to project: Project, by actor: UserID?) async throws -> [RecordingOutcome]

    /// Replaces a recording's tasks with one for each segment, unless it is already cut there.
    ///
    /// - Parameter splitsChannels: nil to keep what the recording was added with.
    /// - Returns: The task of each segment, or nil for a segment without audio.
    /// - Throws: `StoreError` with `.conflict` if somebody has worked on the recording.
    func recut(
        _ source: SourceID, at segments: [Cutting.Segment], splitsChannels: Bool?, in project: Project,
        by actor: UserID?
    ) async throws -> [TaskID?]

    /// Stores the files of fields as they are, and calls `record` while they cannot be removed.
    func keep(_ files: [NewFieldFile], while record: @Sendable () async throws -> ImportCounts) async throws
        -> ImportCounts

    /// Follows `keep` if the files were recorded only after it. Stores again those that an erasure removed in between,
    /// and removes those that no task shows.
    func reconcile(_ files: [NewFieldFile]) async throws

    /// The length of each local file in seconds, or nil if it cannot be read.
    func durations(ofFiles paths: [String]) async throws -> [Double?]

    /// The times at which something can be heard in each chunk, in seconds of its recording.
    func sounds(in chunks: [AudioSpan]) async throws -> [[Range<Double>]]
}

/// A local audio file to add to a project.
package struct NewRecording: Sendable {
    package var path: String
    /// The file name to record in the project.
    package var name: String
    package var cutting: Cutting
    package var details: SourceDetails
    /// The details of its chunks, unless it is cut at segments, which have their own.
    package var clip: ClipDetails

    package init(
        path: String, name: String, cutting: Cutting, details: SourceDetails = SourceDetails(),
        clip: ClipDetails = ClipDetails()
    ) {
        self.path = path
        self.name = name
        self.cutting = cutting
        self.details = details
        self.clip = clip
    }
}

/// What became of a `NewRecording`.
package enum RecordingOutcome: Sendable {
    case stored(StoredRecording)
    /// Nothing of it was added. The reason names the file and says what to do.
    case refused(name: String, reason: Message)
}

/// A recording that is in the project.
package struct StoredRecording: Sendable {
    package let source: SourceID
    /// The task of each segment, or nil for a segment without audio. Without segments, all its tasks in order.
    package let tasks: [TaskID?]
    /// How many of the tasks were not there before.
    package let newTasks: Int
    /// The other name under which the project has the same bytes.
    package let copyOf: String?
    /// What was amiss with the file, such as damaged stretches.
    package let warnings: [Message]

    package init(source: SourceID, tasks: [TaskID?], newTasks: Int, copyOf: String?, warnings: [Message]) {
        self.source = source
        self.tasks = tasks
        self.newTasks = newTasks
        self.copyOf = copyOf
        self.warnings = warnings
    }
}
