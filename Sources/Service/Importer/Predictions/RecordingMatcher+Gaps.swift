internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

extension RecordingMatcher {
    /// A stretch with more seconds of sound than this has speech in it.
    private static let maxSoundInPause = 0.4

    /// The gaps with speech in them, for each chunk that has both words and such gaps.
    func untranscribed(
        in shares: [RecordingTasks.Share], of contribution: Contribution
    ) async throws -> [Int: [Range<Double>]] {
        guard contribution.mayBePartial, !contribution.isWhole else { return [:] }
        // A model's row without a label says that it heard nothing, whereas a person has left that region for later.
        var covering = shares.map { _ in [Utterance]() }
        for utterance in contribution.utterances where contribution.isDraft || !utterance.text.isEmpty {
            for index in tasks.indices(touching: utterance.time, channel: utterance.channel) {
                covering[index].append(utterance)
            }
        }
        let margin = RecordingTasks.tolerance
        let doubts: [(index: Int, audio: AudioSpan, gaps: [Range<Double>])] = shares.indices.compactMap { index in
            guard !shares[index].parts.isEmpty, let audio = tasks.chunks[index].audio else { return nil }
            let gaps = tasks.gaps(in: index, between: covering[index]).compactMap { gap in
                let start = gap.lowerBound + (gap.lowerBound > audio.start ? margin : 0)
                let end = gap.upperBound - (gap.upperBound < audio.end ? margin : 0)
                return end - start > Self.maxSoundInPause ? start..<end : nil
            }
            return gaps.isEmpty ? nil : (index, audio, gaps)
        }
        guard !doubts.isEmpty else { return [:] }
        let sounds = try await context.recordings?.sounds(in: doubts.map(\.audio))
        var found: [Int: [Range<Double>]] = [:]
        for (position, doubt) in doubts.enumerated() {
            let loud = doubt.gaps.filter { gap in
                (sounds?[position] ?? [gap]).reduce(0) { $0 + $1.clamped(to: gap).length } > Self.maxSoundInPause
            }
            if !loud.isEmpty { found[doubt.index] = loud }
        }
        return found
    }
}
