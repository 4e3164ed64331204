import Foundation
import QuorumCore

/// Chunks one source into one folder.
struct SourceJob: Sendable {
    let chunker: Chunker
    let input: ChunkInput
    let folder: String
    /// The prefix of the paths in the records.
    let pathPrefix: String
    let workers: Int
    /// For a caption file, the name of its recording.
    var recording: String?
    /// Whether to write the manifest, the pauses and the whole source's waveform besides the chunks.
    var writesSideFiles = true
    /// Set by `choosingStream` for a recording with several audio streams.
    var streamChoice: StreamChoice?
    let cancellation: Cancellation
    let progress: @Sendable (Double) -> Void

    typealias StreamedChunkSink =
        @Sendable (PlannedChunk, _ ordinal: Int, SpeechFrames, ChunkEncoder) throws(ChunkingError) -> Void

    /// Writes the chunks and the manifest files to `folder`.
    func run() throws(ChunkingError) -> ChunkManifest {
        let sniffer = try SourceSniffer(input, encoding: chunker.encoding, column: chunker.column)
        let manifest =
            if let format = try sniffer.textFormat(of: input) {
                try TextJob(
                    chunker: chunker, input: input, format: format, cancellation: cancellation, recording: recording,
                    extractPath: writesSideFiles ? "\(folder)/\(ChunkManifest.textFile)" : nil
                ).split(identity(try sniffer.digest(cancellation)))
            } else {
                try choosingStream().cutAudio(sniffer)
            }
        guard writesSideFiles else { return manifest }
        try writeFile("\(folder)/\(ChunkManifest.chunksFile)", manifest.chunks.jsonLines())
        try writeFile("\(folder)/\(ChunkManifest.sourceFile)", manifest.source.jsonLine() + [UInt8(ascii: "\n")])
        progress(1)
        // Even a last-moment cancellation must leave no output.
        try cancellation.check(input.path)
        return manifest
    }

    private func identity(_ sha256: String) -> SourceIdentity {
        SourceIdentity(name: input.name, sha256: sha256, language: chunker.language)
    }

    /// Decodes a recording into temporary files (spools), from which the queue encodes each planned chunk.
    private func cutAudio(_ sniffer: SourceSniffer) throws(ChunkingError) -> ChunkManifest {
        let digest = BackgroundTask(isParallel: workers > 1) { () throws(ChunkingError) in
            try sniffer.digest(cancellation)
        }
        let queue = ChunkQueue(folder: folder, workers: workers)
        // Stop the writers before the caller removes the folder after an error.
        defer { queue.stop() }
        let (recording, isWritten) = try cut { (chunk, ordinal, speech, encoder) throws(ChunkingError) in
            try queue.add(chunk.samples, ordinal: ordinal, splitChannel: nil, speech, encoder)
        }
        for (ordinal, piece) in recording.pieces.enumerated() where !isWritten {
            try queue.add(
                piece.chunk.samples, ordinal: ordinal, splitChannel: piece.track.splitChannel, piece.speech,
                piece.track.encoder)
        }
        let source = identity(try digest.result())
        let records = try queue.finish().enumerated().map { ordinal, levels in
            let name = ChunkFiles.name(ordinal, splitChannel: recording.pieces[ordinal].track.splitChannel)
            let files = ChunkFiles(stem: pathPrefix + name, format: chunker.format)
            var record = recording.record(at: ordinal, of: source, levels)
            (record.path, record.peaks) = (files.sound, files.peaks)
            return ChunkRecord.audio(record)
        }
        return ChunkManifest(source: report(source, recording), chunks: records)
    }

    /// Decodes one channel or the mix, detects speech and plans the cuts at pauses.
    ///
    /// - Parameters:
    ///   - isSplit: Whether other tracks are cut too.
    ///   - silence: The length in seconds from which silences are left out.
    ///   - write: Called with each chunk as soon as its bounds are final.
    func analyse(
        _ channel: Int?, isSplit: Bool = false, dropping silence: Double?, progress: (Double) -> Void,
        write: StreamedChunkSink? = nil
    ) throws(ChunkingError) -> Track {
        func sideFile(_ name: String) -> String {
            "\(folder)/" + (isSplit ? channel.map { name.replacing(".", with: "-c\($0).") } ?? name : name)
        }
        let spool = try SampleSpool(path: "\(folder)/.samples")
        var settings = chunker
        settings.dropSilence = silence
        let files = RecordingAnalyser.SideFiles(
            waveformFolder: writesSideFiles && !isSplit ? folder : nil,
            speechPath: chunker.writesProbabilities ? sideFile(ChunkManifest.speechFile) : nil)
        var sink: RecordingAnalyser.ChunkSink?
        if let write {
            sink = { (chunk, ordinal, speech, layout, rate) throws(ChunkingError) in
                try write(chunk, ordinal, speech, encoder(spool, layout, rate: rate))
            }
        }
        let (file, stream, plan) = try decode(
            channel, RecordingAnalyser(settings, name: input.name, files: files, spool: spool, write: sink), progress)
        let rate = stream.timeline.sampleRate
        var chunks = plan?.chunks ?? []
        if let plan, let silence {
            chunks = SilenceTrimmer(seconds: silence).apply(plan, rate: rate, sampleCount: stream.samples)
        }
        if let plan, writesSideFiles {
            let pauses = plan.pauses.filter { $0.seconds >= chunker.settings.pause - 1e-9 }
            try writeFile(sideFile(ChunkManifest.pausesFile), pauses.csv(stream.timeline))
        }
        return Track(
            channel: channel, isSplit: isSplit, file: file, stream: stream,
            encoder: encoder(spool, stream.layout, rate: rate), isSpeech: plan?.isSpeech ?? FrameFlags(), chunks: chunks
        )
    }

    private func encoder(_ spool: SampleSpool, _ layout: SampleLayout, rate: Int) -> ChunkEncoder {
        ChunkEncoder(
            spool: spool, layout: layout, rate: rate, format: chunker.format, name: input.name,
            cancellation: cancellation)
    }

    /// Decodes on this thread. With more than one worker, the analysis runs on another thread.
    private func decode(
        _ channel: Int?, _ analyser: consuming sending RecordingAnalyser, _ progress: (Double) -> Void
    ) throws(ChunkingError) -> (MediaFile.Description, DecodedStream, RecordingPlan?) {
        // The last 2% are for writing the output.
        func reportProgress(_ fraction: Double) { progress(fraction * 0.98) }
        let file = try MediaFile(path: input.path, name: input.name, stream: chosenStream)
        let decoder = try AudioDecoder(
            file, rate: chunker.rate, channels: channel.map(ChannelChoice.one) ?? .mix, depth: chunker.depth)
        guard workers > 1 else {
            let stream = try decoder.run(cancellation: cancellation, progress: reportProgress) {
                (samples, layout, rate) throws(ChunkingError) in
                try analyser.process(samples, layout, rate: rate, jumps: decoder.takeJumps())
            }
            return (file.description, stream, try analyser.finish())
        }
        let thread = AnalysisThread(analyser)
        defer { thread.wait() }
        let stream = try decoder.run(cancellation: cancellation, progress: reportProgress) {
            (samples, layout, rate) throws(ChunkingError) in
            try thread.process(samples, layout, rate: rate, jumps: decoder.takeJumps())
        }
        return (file.description, stream, try thread.finish())
    }

    /// The audio stream to decode, or nil for the default one.
    var chosenStream: Int? { streamChoice?.chosen ?? input.cutting.stream ?? chunker.stream }

    /// Returns the job with its choice among the recording's audio streams.
    func choosingStream() throws(ChunkingError) -> SourceJob {
        var job = self
        job.streamChoice = try StreamChoice(
            named: chosenStream, prefersSpeech: chunker.prefersSpeech,
            meter: SpeechMeter(input: input, detector: chunker.detector, cancellation: cancellation))
        return job
    }

    private func report(_ source: SourceIdentity, _ recording: CutRecording) -> SourceReport {
        let (file, stream) = (recording.tracks[0].file, recording.tracks[0].stream)
        var warnings = stream.warnings
        if case .energy(let note?) = chunker.detector { warnings.append(Message(verbatim: note)) }
        let streams = file.audioStreams
        warnings += streamChoice?.warnings ?? []
        return SourceReport(
            kind: .audio, source: source.name, sha256: source.sha256,
            duration: Double(stream.samples) / Double(stream.timeline.sampleRate),
            sampleRate: stream.timeline.sampleRate, channels: stream.channels, stream: streams.chosen,
            audioStreams: streams.count, tracks: streamChoice?.tracks, bitDepth: stream.layout.depth.rawValue,
            dropped: recording.mayHaveGaps ? recording.droppedSpans : nil, format: file.format,
            chunks: recording.pieces.count, language: source.language, warningMessages: warnings + recording.warnings,
            decoderErrors: stream.damage.messages)
    }
}

extension [Pause] {
    /// Formats `pauses.csv`: each pause's start and end in seconds on the source's timeline, and its confidence.
    fileprivate func csv(_ timeline: Timeline) -> Data {
        var text = "start,end,confidence\n"
        for pause in self {
            let start = BandLevels.firstSample(ofFrame: pause.frames.lowerBound, rate: timeline.sampleRate)
            let end = BandLevels.firstSample(ofFrame: pause.frames.upperBound, rate: timeline.sampleRate)
            let (from, to) = (timeline.seconds(atStartOf: start), timeline.seconds(atEndBefore: end))
            let confidence = (pause.confidence * 1000).rounded() / 1000
            text += "\(roundedToMicroseconds(from)),\(roundedToMicroseconds(to)),\(confidence)\n"
        }
        return Data(text.utf8)
    }
}

extension [ChunkRecord] {
    /// The content of a `chunks.jsonl`.
    func jsonLines() -> Data {
        var lines = Data()
        for record in self {
            lines.append(record.jsonLine())
            lines.append(UInt8(ascii: "\n"))
        }
        return lines
    }
}
