internal import QuorumCore

/// Where to cut a recording, given its transcript.
enum RecordingCuts {
    /// A speaker who pauses for longer than this many seconds begins a new turn.
    private static let turnPause = 1.0
    /// The shortest task that a moved cut may leave, in seconds.
    static let minLength = 0.5
    /// The longest task that the chunker makes, in seconds.
    static let maxWholeLength = 3600.0

    /// - Parameters:
    ///   - utterances: Sorted by their start.
    ///   - maxLength: Up to which a speaker's consecutive utterances are joined.
    static func segments(_ cut: TranscriptCut, of utterances: [Utterance], maxLength: Double) -> [Cutting.Segment] {
        var segments: [Cutting.Segment] = []
        var latest: [Int?: Int] = [:]
        var voices: [Int?: [Range<Double>: Set<String?>]] = [:]
        for each in utterances { voices[each.channel, default: [:]][each.time, default: []].insert(each.speaker) }
        for var utterance in utterances where utterance.time.length > RecordingTasks.precision {
            // The voices of one cue have the same audio, so they share a task.
            if voices[utterance.channel]?[utterance.time]?.count != 1 { utterance.speaker = nil }
            if cut == .speakers, let index = latest[utterance.channel], let end = segments[index].end,
                segments[index].details.speaker == utterance.speaker, utterance.time.lowerBound - end <= turnPause,
                utterance.time.upperBound - segments[index].start <= maxLength
            {
                segments[index].end = max(end, utterance.time.upperBound)
                continue
            }
            latest[utterance.channel] = segments.count
            segments.append(
                Cutting.Segment(
                    start: utterance.time.lowerBound, end: utterance.time.upperBound, channel: utterance.channel,
                    details: ClipDetails(speaker: utterance.speaker)))
        }
        var seen: Set<Cutting.Segment> = []
        return segments.filter { seen.insert($0).inserted }
    }

    /// Moves the cuts that are inside an utterance to its nearer end. The tasks still cover the whole recording.
    ///
    /// - Parameters:
    ///   - undividable: The times of the utterances without word times.
    ///   - untranscribed: Stretches that get tasks of their own.
    ///   - maxLength: Longer tasks are cut between two utterances.
    ///   - limit: A longer utterance keeps the cuts inside it, and gets one at each end to part it from its neighbours.
    ///   - tolerance: How far inside an utterance a cut may stay.
    /// - Returns: nil if no cut has to change.
    static func adjusted(
        _ tasks: RecordingTasks, around undividable: [Range<Double>], untranscribed: [Range<Double>], maxLength: Double,
        limit: Double, tolerance: Double = RecordingTasks.tolerance
    ) -> [Cutting.Segment]? {
        let (whole, padding) = (tasks.time, RecordingTasks.tolerance)
        var blocks: [Range<Double>] = []
        for time in undividable.sorted(by: { $0.lowerBound < $1.lowerBound }) where time.length > 2 * tolerance {
            if let last = blocks.last, time.lowerBound + tolerance < last.upperBound - tolerance {
                blocks[blocks.count - 1] = last.lowerBound..<max(last.upperBound, time.upperBound)
            } else {
                blocks.append(time)
            }
        }
        // Each block with some of the pauses around it.
        let padded = blocks.indices.map { index in
            let before = index > 0 ? (blocks[index - 1].upperBound + blocks[index].lowerBound) / 2 : 0
            let after =
                index + 1 < blocks.count ? (blocks[index].upperBound + blocks[index + 1].lowerBound) / 2 : .infinity
            return (
                start: max(before, blocks[index].lowerBound - padding),
                end: min(after, blocks[index].upperBound + padding)
            )
        }
        let old = tasks.chunks.dropFirst().map(\.time.lowerBound)
        var index = 0
        let moved = (old + untranscribed.flatMap { [$0.lowerBound, $0.upperBound] }).sorted().flatMap {
            cut -> [Double] in
            while index < blocks.count, blocks[index].upperBound - tolerance <= cut { index += 1 }
            guard index < blocks.count, blocks[index].lowerBound + tolerance < cut else { return [cut] }
            let (start, end) = padded[index]
            guard blocks[index].length > limit else { return [cut - start < end - cut ? start : end] }
            return min(cut - start, end - cut) < minLength ? [start, end] : [start, cut, end]
        }
        guard moved != old else { return nil }
        var cuts = [whole.lowerBound]
        var places = padded.flatMap { [$0.start, $0.end] }[...]
        func append(_ cut: Double) {
            if cut - cuts[cuts.count - 1] >= minLength, whole.upperBound - cut >= minLength { cuts.append(cut) }
        }
        for cut in moved.sorted() + [whole.upperBound] {
            while let place = places.first, place < cut {
                places.removeFirst()
                if min(places.first ?? cut, cut) - cuts[cuts.count - 1] > maxLength { append(place) }
            }
            append(cut)
        }
        guard Array(cuts.dropFirst()) != old else { return nil }
        return zip(cuts, cuts.dropFirst() + [whole.upperBound]).map { Cutting.Segment(start: $0, end: $1) }
    }
}
