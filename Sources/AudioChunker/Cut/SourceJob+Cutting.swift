import CLibAV
import QuorumCore

/// Plans a recording's chunks as its `Cutting` says. Each track that has chunks is decoded on its own.
extension SourceJob {
    /// A split channel loses silences of this many seconds, during which somebody else usually speaks.
    private static let turnSilence = 1.0
    /// The longest chunk in seconds, as in `ChunkingSettings`.
    private static let maxSeconds = 3600.0
    /// Overlapping segments may add up to this many seconds more than all channels hold.
    private static let maxOverlapSeconds = 36_000.0

    /// - Parameter write: Called with each chunk as soon as its bounds are final, if the cuts allow for that.
    /// - Returns: The recording, and whether `write` has got its chunks.
    func cut(streamingTo write: StreamedChunkSink?) throws(ChunkingError) -> (CutRecording, isWritten: Bool) {
        let splits = chunker.channels == .split || input.cutting.splitsChannels
        let namesChannels = selectedChannel == nil && input.cutting.segments.contains { $0.channel != nil }
        let survey = splits || namesChannels ? try surveyChannels() : nil
        switch input.cutting.places {
        case .segments(let segments):
            return (try cut(at: segments, survey, assignsChannels: splits), false)
        case .whole, .pauses, .lines:
            if let survey { return (try cutEachChannel(survey.levels), false) }
            let isWhole = input.cutting.places == .whole
            // Silences to drop are known only at the end, so in that case writing has to wait.
            let streams = !isWhole && chunker.dropSilence == nil && write != nil
            let track = try analyse(
                selectedChannel, dropping: chunker.dropSilence, progress: progress, write: streams ? write : nil)
            let pieces = isWhole ? [try whole(track)] : track.chunks.map { CutRecording.Piece(track: track, chunk: $0) }
            let warnings: [Message] = pieces.isEmpty ? ["no speech was found, so the whole recording was dropped"] : []
            return (
                CutRecording(pieces, of: [track], mayHaveGaps: chunker.dropSilence != nil, warnings: warnings), streams
            )
        }
    }

    private var selectedChannel: Int? { if case .one(let channel) = chunker.channels { channel } else { nil } }

    private func whole(_ track: Track) throws(ChunkingError) -> CutRecording.Piece {
        try checkLength(0..<track.stream.samples, of: track, "it", remedy: "cut it at pauses or at segments")
        return CutRecording.Piece(track: track, chunk: track.chunk(0..<track.stream.samples))
    }

    private func cutEachChannel(_ levels: ChannelLevels) throws(ChunkingError) -> CutRecording {
        let tracks = try analyse(Array(0..<levels.channelCount), dropping: chunker.dropSilence ?? Self.turnSilence)
        var pieces: [CutRecording.Piece] = []
        var warnings: [Message] = []
        for (channel, track) in tracks.enumerated() {
            let all =
                input.cutting.places == .whole
                ? [try whole(track)] : track.chunks.map { CutRecording.Piece(track: track, chunk: $0) }
            let spoken = all.filter {
                levels.hasOwnSpeech(channel, in: $0.chunk.samples, track.isSpeech, rate: track.encoder.rate)
            }
            if spoken.isEmpty { warnings.append("channel \(channel) has no speech of its own, so it was left out") }
            pieces += spoken
        }
        return CutRecording(pieces, of: tracks, mayHaveGaps: true, warnings: warnings)
    }

    private func cut(
        at segments: [Cutting.Segment], _ survey: ChannelSurvey?, assignsChannels: Bool
    ) throws(ChunkingError) -> CutRecording {
        // A file with one channel is often one side of the call that the segments describe.
        let channels =
            survey.map { assignsChannels ? $0.channels(of: segments) : segments.map(\.channel) }
            ?? segments.map { _ in selectedChannel }
        let tracks: [Track]
        if let survey {
            let wanted = ([nil] + Array(0..<survey.levels.channelCount)).filter(channels.contains)
            tracks = try analyse(wanted.isEmpty ? [nil] : wanted, dropping: nil)
        } else {
            tracks = [try analyse(selectedChannel, dropping: nil, progress: progress)]
        }
        var pieces: [CutRecording.Piece] = []
        var missed: [Int] = []
        for (index, segment) in segments.enumerated() {
            guard let track = tracks.first(where: { $0.channel == channels[index] }),
                let samples = track.stream.samples(of: segment)
            else {
                missed.append(index + 1)
                continue
            }
            try checkLength(samples, of: track, "segment \(index + 1)", remedy: "divide that segment")
            pieces.append(
                CutRecording.Piece(
                    track: track, chunk: track.chunk(samples), segment: index, speaker: segment.details.speaker))
        }
        try checkOverlap(of: pieces, tracks)
        let warnings: Message? = missed.first.map { first in
            "\(missed.count) of \(segments.count) segments \(missed.count == 1 ? "is" : "are") empty or outside of the "
                + "recording, starting with segment \(first)"
        }
        return CutRecording(pieces, of: tracks, mayHaveGaps: true, warnings: warnings.map { [$0] } ?? [])
    }

    private func analyse(_ channels: [Int?], dropping silence: Double?) throws(ChunkingError) -> [Track] {
        try channels.enumerated().map { (index, channel) throws(ChunkingError) in
            try analyse(channel, isSplit: true, dropping: silence) {
                progress((Double(index) + $0) / Double(channels.count))
            }
        }
    }

    private func checkLength(
        _ samples: Range<Int64>, of track: Track, _ subject: Message, remedy: Message
    ) throws(ChunkingError) {
        guard Double(samples.count) > Self.maxSeconds * Double(track.encoder.rate) else { return }
        throw ChunkingError(
            .invalidSettings, path: input.name, "\(subject) is longer than an hour, which is the limit for one chunk",
            remedy: remedy)
    }

    private func checkOverlap(of pieces: [CutRecording.Piece], _ tracks: [Track]) throws(ChunkingError) {
        let excess = pieces.reduce(0) { $0 + $1.chunk.samples.count } - tracks.count * Int(tracks[0].stream.samples)
        guard Double(excess) > Self.maxOverlapSeconds * Double(tracks[0].encoder.rate) else { return }
        throw ChunkingError(
            .invalidSettings, path: input.name, "its segments overlap by more than ten hours in all",
            remedy: "check their times")
    }

    /// Decodes all channels to compare them, and writes their waveform. Returns nil if there is only one.
    private func surveyChannels() throws(ChunkingError) -> ChannelSurvey? {
        let file = try MediaFile(path: input.path, name: input.name, stream: chosenStream)
        guard file.stream.pointee.codecpar.pointee.ch_layout.nb_channels != 1 else { return nil }
        var (levels, waveform): (ChannelLevels?, SourceWaveform?)
        func add(_ samples: consuming [UInt8], _ layout: SampleLayout, _ rate: Int) throws(ChunkingError) {
            if levels == nil {
                levels = ChannelLevels(channels: layout.channels, rate: rate)
                if writesSideFiles {
                    waveform = try SourceWaveform(folder: folder, channels: layout.channels, rate: rate)
                }
            }
            try samples.withUnsafeBufferPointer { (samples) throws(ChunkingError) in
                levels?.add(UnsafeRawBufferPointer(samples), layout)
                try waveform?.add(UnsafeRawBufferPointer(samples), layout)
            }
        }
        let decoder = try AudioDecoder(file, rate: chunker.rate, channels: .split, depth: chunker.depth)
        let stream = try decoder.run(cancellation: cancellation, progress: { _ in }, into: add)
        try waveform?.finish()
        guard let levels, levels.channelCount > 1 else { return nil }
        return ChannelSurvey(stream: stream, levels: levels)
    }
}

/// What a first pass finds out about a recording with several channels.
private struct ChannelSurvey {
    let stream: DecodedStream
    let levels: ChannelLevels

    /// The channel of each segment: the one that it names, or else the one on which its speaker is heard.
    func channels(of segments: [Cutting.Segment]) -> [Int?] {
        let speakers = Dictionary(grouping: segments.filter { $0.details.speaker != nil }, by: \.details.speaker)
        // Diarisers write the same channel into every line of an RTTM file.
        let namesChannels = speakers.count < 2 || Set(segments.map(\.channel)).count > 1
        let heard = speakers.mapValues(channel)
        return segments.map { segment in
            (namesChannels ? segment.channel : nil) ?? heard[segment.details.speaker, default: channel(of: [segment])]
        }
    }

    private func channel(of segments: [Cutting.Segment]) -> Int? {
        levels.channel(heardIn: segments.compactMap(stream.samples))
    }
}

extension DecodedStream {
    /// The samples that a segment covers, or nil if there are none.
    fileprivate func samples(of segment: Cutting.Segment) -> Range<Int64>? {
        guard segment.start.isFinite, segment.end?.isFinite != false else { return nil }
        let start = timeline.sample(at: segment.start)
        let end = min(samples, segment.end.map(timeline.sample) ?? samples)
        return start < end ? start..<end : nil
    }
}
