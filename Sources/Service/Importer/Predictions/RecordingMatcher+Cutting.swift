internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

/// Cutting the recording again, so that its tasks fit a transcript.
extension RecordingMatcher {
    /// - Returns: Whether the recording is now cut as asked.
    mutating func apply(_ cut: TranscriptCut, of utterances: [Utterance]) async throws -> Bool {
        guard cut == .segments || utterances.contains(where: { $0.speaker != nil || $0.channel != nil }) else {
            account.leftOut.add(.record, row: utterances[0].row, "it names no speakers to cut at; cut at segments")
            return false
        }
        let duration = work.source.duration ?? .infinity
        let segments = RecordingCuts.segments(cut, of: utterances, maxLength: project.chunking.maximum)
            .filter { $0.start < duration - RecordingTasks.precision }
        for utterance in utterances
        where utterance.time.lowerBound >= duration && (utterance.text.isEmpty || segments.isEmpty) {
            account.leftOut.add(.record, row: utterance.row, "it begins after the end of its recording")
        }
        guard !segments.isEmpty else { return false }
        let isCutThere =
            segments.count == tasks.chunks.count
            && segments.allSatisfy { segment in
                let time = segment.start..<min(segment.end ?? duration, duration)
                return tasks.indices(touching: time, channel: segment.channel).contains {
                    tasks.chunks[$0].time.distance(to: time) <= RecordingTasks.precision
                }
            }
        guard try await isCutThere ? true : store.sources.mayRecut(file.source) else {
            let reason: Message = "its recording has answers, so it cannot be cut again"
            account.leftOut.add(.record, row: utterances[0].row, reason)
            return false
        }
        account.keepsMore = true
        if isCutThere {
            account.stored.itemsPresent += segments.count
        } else {
            try await recut(at: segments, splitsChannels: segments.contains { $0.channel != nil } ? true : nil)
            tally.cut.add(tasks: tasks.chunks.count)
            account.stored.items += tasks.chunks.count
        }
        return true
    }

    /// Speakers are local to a task, so the default cuts give way to a file that knows them throughout.
    mutating func joinTasks(for contributions: [Contribution]) async throws {
        guard tasks.chunks.count > 1, work.source.cutting == .pauses,
            project.chunking.maximum == ChunkingSettings.default.maximum,
            tasks.time.length <= RecordingCuts.maxWholeLength, contributions.allSatisfy(\.exclusions.isEmpty),
            mayChangeCuts(for: contributions), try await store.sources.mayRecut(file.source)
        else { return }
        try await recut(
            at: [Cutting.Segment(start: tasks.time.lowerBound, end: tasks.time.upperBound)], splitsChannels: false)
        tally.joined += 1
        account.uncountedTasks[file.source, default: 0] += tasks.chunks.count
    }

    /// A clip stays a clip, and drafts are not worth the loss of other drafts.
    private func mayChangeCuts(for contributions: [Contribution]) -> Bool {
        guard context.recordings != nil, tasks.areConsecutive, work.answers.isEmpty,
            tasks.chunks.count > 1 || work.source.cutting == .pauses
        else { return false }
        return work.drafts.isEmpty || !contributions.allSatisfy(\.isDraft)
    }

    mutating func adjustCuts(for contributions: [Contribution]) async throws {
        let areDrafts = contributions.allSatisfy(\.isDraft)
        guard mayChangeCuts(for: contributions) else { return }
        var gaps = contributions.flatMap(\.exclusions)
        for contribution in contributions where !contribution.isDraft {
            gaps += try await untranscribed(in: deal(contribution).shares, of: contribution).values.joined()
        }
        let maxLength = project.chunking.maximum
        let leading = contributions.filter { areDrafts || !$0.isDraft }.flatMap(\.utterances)
        guard
            let segments = RecordingCuts.adjusted(
                tasks, around: leading.filter { !$0.hasWordTimes && !$0.text.isEmpty }.map(\.time), untranscribed: gaps,
                maxLength: maxLength, limit: max(2 * maxLength, areDrafts ? 0 : 60),
                tolerance: project.asksForSegments ? 0.0005 : RecordingTasks.tolerance),
            try await store.sources.mayRecut(file.source)
        else { return }
        try await recut(at: segments, splitsChannels: false)
        tally.adjusted.add(tasks: tasks.chunks.count)
        account.uncountedTasks[file.source, default: 0] += tasks.chunks.count
    }

    private mutating func recut(at segments: [Cutting.Segment], splitsChannels: Bool?) async throws {
        tally.removedModels.formUnion(work.drafts.values.flatMap(\.keys))
        work.drafts = [:]
        account.uncountedTasks[file.source, default: 0] -= tasks.chunks.count
        guard case .add(let actor, _) = context.pass, let recordings = context.recordings else {
            // Any task of the recording serves to validate the rows.
            tasks = RecordingTasks(
                (tasks.chunks.first?.task).map { task in
                    segments.map {
                        RecordingTasks.Chunk(
                            task: task, time: $0.start..<max($0.start, $0.end ?? 0), channel: $0.channel,
                            speaker: $0.details.speaker)
                    }
                } ?? [])
            return
        }
        _ = try await recordings.recut(
            file.source, at: segments, splitsChannels: splitsChannels, in: project, by: actor)
        tasks = RecordingTasks(try await store.sources.tasks(of: file))
    }
}
