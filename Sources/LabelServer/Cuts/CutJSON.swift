import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The chunks before and after a task's chunk. Each is null at the end of the source, and for the rows of a table.
struct ContextJSON: Codable, Sendable {
    /// A passage has `text`, and a recording has the other fields.
    struct Neighbour: Codable, Sendable {
        /// The text of a passage.
        var text: String?
        /// The URL of a recording.
        var audio: String?
        /// The URL of its waveform.
        var peaks: String?
        /// Its length in seconds.
        var duration: Double?
        /// Its samples per second.
        var sampleRate: Int?
        /// Its first sample, counted from the start of the source.
        var startSample: Int64?
        /// The first sample of the source after it.
        var endSample: Int64?
    }

    /// The previous chunk. null at the start of the source, and for the rows of a table.
    @Nullable var before: Neighbour?
    /// The next chunk. null at the end of the source, and for the rows of a table.
    @Nullable var after: Neighbour?

    init(before: ChunkTask?, after: ChunkTask?, of task: TaskID) {
        self.before = before.map { Neighbour($0.chunk, nextTo: task) }
        self.after = after.map { Neighbour($0.chunk, nextTo: task) }
    }
}

extension ContextJSON.Neighbour {
    init(_ chunk: Chunk, nextTo task: TaskID) {
        switch chunk.content {
        case .text(let span): self.init(text: span.text)
        case .audio(let span):
            let path = Endpoint.basePath + "tasks/\(task)/context/\(chunk.id)"
            self.init(
                audio: path + "/audio", peaks: path + "/peaks", duration: span.duration, sampleRate: span.sampleRate,
                startSample: span.startSample, endSample: span.endSample)
        }
    }
}

struct CutDraft: Decodable, Sendable {
    /// Which of the chunk's two cuts to move.
    let edge: CutService.Edge
    /// The first sample after the new cut, counted from the start of the source.
    let sample: Int64
}

/// The result of a request to move a cut.
struct CutJSON: Codable, Sendable {
    /// False if the cut stays where it is, and the request went to the experts as a flag.
    let moved: Bool
    /// The two discarded tasks, in time order. Empty unless the cut was moved.
    let oldTasks: [TaskID]
    /// The two tasks that replace them.
    let newTasks: [TaskID]
    /// The flag that the request became, if the cut was not moved.
    @Nullable var flag: FlagID?

    init(_ outcome: CutService.Outcome) {
        switch outcome {
        case .moved(let cut, let tasks):
            (moved, oldTasks, newTasks) = (true, [cut.before.task, cut.after.task], tasks)
            flag = nil
        case .proposed(let proposal):
            (moved, oldTasks, newTasks) = (false, [], [])
            flag = proposal.id
        }
    }
}
