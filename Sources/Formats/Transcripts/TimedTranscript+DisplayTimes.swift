extension TimedTranscript {
    /// Times are rounded, and a cue may leave a frame before another appears.
    private static let displayTolerance = 0.05

    /// Whether cues stay on the screen while the next is spoken, as in YouTube's automatic captions.
    ///
    /// This is judged from the whole transcript, so unnamed people who sometimes speak at once keep their times.
    var hasDisplayTimes: Bool {
        let lingering = segments.indices.filter { overlap(after: $0) > Self.displayTolerance }
        // With two rows on the screen, a cue leaves when the one after the next appears.
        let scrolling = lingering.count {
            $0 + 2 < segments.count && abs(segments[$0].end - segments[$0 + 2].start) <= Self.displayTolerance
        }
        let share = Double(lingering.count) / Double(max(1, segments.count - 1))
        return scrolling > 0 && 3 * scrolling >= lingering.count && (scrolling >= 3 || share > 0.5)
            || lingering.count >= 5 && share >= 0.8
    }

    /// Ends each cue where the same speaker's next one begins.
    var withSpeechTimes: TimedTranscript {
        var transcript = self
        for index in segments.indices where overlap(after: index) > 0 {
            let end = segments[index + 1].start
            transcript.segments[index].end = end
            for (number, word) in segments[index].words.enumerated() {
                transcript.segments[index].words[number].start = min(word.start, end)
                transcript.segments[index].words[number].end = min(word.end, end)
            }
        }
        return transcript
    }

    /// The seconds by which a segment reaches into the next one, if that is a later one of the same speaker.
    private func overlap(after index: Int) -> Double {
        let segment = segments[index]
        guard let next = segments[(index + 1)...].first, next.start > segment.start, next.speaker == segment.speaker,
            next.channel == segment.channel
        else { return 0 }
        return segment.end - next.start
    }
}
