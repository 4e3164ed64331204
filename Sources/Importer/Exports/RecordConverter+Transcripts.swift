internal import DatasetReader
internal import LabelStore
internal import QuorumCore

extension RecordConverter {
    /// One annotator's transcript of a whole recording.
    struct Transcript {
        /// Nil for ground truth.
        let annotator: String?
        let segments: [LabelStudioResult.Segment]
        let timestamp: Timestamp?
    }

    /// Distributes transcripts over a recording's tasks. Each task gets the segments within its time range.
    mutating func items(
        of location: String, _ transcripts: [Transcript], in recordings: RecordingIndex, row: Int
    ) -> [ImportedItem] {
        let tasks: [RecordingTask]
        do {
            tasks = try recordings.tasks(of: location)
        } catch {
            leaveOut(.record, row: row, "several recordings in the project have its file name")
            return []
        }
        guard !tasks.isEmpty else {
            leaveOut(.record, row: row, "the project has no recording of that name; upload it first")
            return []
        }
        return tasks.compactMap { task in
            var item = ImportedItem(row: row, reference: .task(task.task), content: nil)
            for transcript in transcripts {
                guard let text = text(of: transcript, in: task, of: tasks, row: row),
                    let answer = answer([.text(text)], of: nil, row: row)
                else { continue }
                if let annotator = transcript.annotator {
                    item.annotations.append(annotation(annotator, answer, at: transcript.timestamp))
                } else {
                    item.gold = answer
                }
            }
            return item.annotations.isEmpty && item.gold == nil ? nil : item
        }
    }

    /// How far a segment may extend beyond a task's boundaries, in seconds.
    static let tolerance = 0.3

    /// The part of a transcript that falls within one task. Nil if there is none, or it cannot be cut out cleanly.
    private mutating func text(
        of transcript: Transcript, in task: RecordingTask, of tasks: [RecordingTask], row: Int
    ) -> String? {
        let segments = transcript.segments
        if tasks.count == 1 { return segments.map(\.text).joined(separator: " ") }
        guard segments.allSatisfy({ $0.end != nil }) else {
            // Report this once per recording.
            if task == tasks.first {
                leaveOut(.answer, row: row, "it has no timestamps, but the recording was cut into several tasks")
            }
            return nil
        }
        let overlapping = segments.filter {
            $0.start < task.end - Self.tolerance && $0.end! > task.start + Self.tolerance
        }
        guard overlapping.allSatisfy({ $0.start > task.start - Self.tolerance && $0.end! < task.end + Self.tolerance })
        else {
            leaveOut(.answer, row: row, "a segment spans two tasks")
            return nil
        }
        return overlapping.isEmpty ? nil : overlapping.map(\.text).joined(separator: " ")
    }
}
