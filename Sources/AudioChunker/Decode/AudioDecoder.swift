import CLibAV
import QuorumCore

/// The properties of an audio stream, collected while decoding it.
struct DecodedStream: Sendable {
    var timeline: Timeline
    var samples: Int64 = 0
    var channels = 0
    var layout = SampleLayout()
    var sourceRate = 0
    var warnings: [Message] = []
    var damage = DecodeErrorLog()
}

/// Decodes a media file's audio packet by packet. Corrupt packets are logged and skipped.
///
/// Encoder priming and padding are dropped as the container specifies, so the samples match ffmpeg's output.
final class AudioDecoder {
    typealias Sink = (_ samples: consuming [UInt8], _ layout: SampleLayout, _ rate: Int) throws(ChunkingError) -> Void

    /// The minimum size in bytes of an output block. Codec frames can be as short as 20 ms, so they are batched.
    private static let blockLength = 1 << 17
    /// Further discontinuities of the timestamps are only counted.
    private static let maxListedDiscontinuities = 10

    private let file: MediaFile
    private let converter: SampleConverter
    private var losses: ConversionLosses
    private var codec: UnsafeMutablePointer<AVCodecContext>?
    private var packet: UnsafeMutablePointer<AVPacket>?
    private var frame: UnsafeMutablePointer<AVFrame>?
    private var block: [UInt8] = []
    private var newJumps: [Timeline.Jump] = []
    private var discontinuityCount = 0
    private var stream = DecodedStream(timeline: Timeline(sampleRate: 1))

    init(
        _ file: MediaFile, rate: Int?, channels: ChannelChoice = .mix, depth: BitDepth? = .sixteen
    ) throws(ChunkingError) {
        self.file = file
        losses = ConversionLosses(codec: file.codecName, channels: channels)
        converter = SampleConverter(
            path: file.path, rate: rate.map { Int32(clamping: $0) }, channels: channels, depth: depth)
        codec = avcodec_alloc_context3(file.decoder)
        packet = av_packet_alloc()
        frame = av_frame_alloc()
        guard let codec, packet != nil, frame != nil else {
            throw ChunkingError(
                .outOfMemory, path: file.path, "decoding takes more memory than allowed",
                remedy: "raise \(option: .limitMemory)"
            )
        }
        avcodec_parameters_to_context(codec, file.stream.pointee.codecpar)
        codec.pointee.pkt_timebase = file.stream.pointee.time_base
        codec.pointee.thread_count = 1
        let status = avcodec_open2(codec, file.decoder, nil)
        guard status >= 0 else {
            throw ChunkingError(
                .undecodable, path: file.path, "the \(file.codecName) decoder rejects it (\(LibAV.message(status)))",
                remedy: "export it as WAV, FLAC, MP3 or AAC")
        }
    }

    deinit {
        av_frame_free(&frame)
        av_packet_free(&packet)
        avcodec_free_context(&codec)
    }

    /// Decodes the whole stream and passes it to `sink` in order, in blocks of whole sample frames. Call it once.
    ///
    /// - Parameter maxSeconds: Decoding stops after about this much audio.
    func run(
        maxSeconds: Double = .infinity, cancellation: Cancellation, progress: (Double) -> Void, into sink: Sink
    ) throws(ChunkingError) -> DecodedStream {
        guard let packet else { return stream }
        var packetCount = 0
        while Double(stream.samples) < maxSeconds * Double(stream.timeline.sampleRate) {
            try cancellation.check(file.path)
            let status = av_read_frame(file.context, packet)
            if status == LIBAV_ERROR_AGAIN { continue }
            if status < 0 {
                if status != LIBAV_ERROR_EOF {
                    stream.damage.add(seconds: currentSeconds, "reading stopped: \(LibAV.message(status))")
                }
                break
            }
            if packet.pointee.stream_index == file.stream.pointee.index {
                if packet.pointee.flags & AV_PKT_FLAG_CORRUPT != 0, !file.hasNoLength {
                    stream.damage.add(seconds: currentSeconds, "the container marks a packet as corrupt")
                }
                try decode(packet, into: sink)
            }
            av_packet_unref(packet)
            packetCount += 1
            if packetCount % 64 == 0 { progress(file.fractionRead) }
        }
        try decode(nil, into: sink)
        try converter.flush { (samples) throws(ChunkingError) in
            try self.append(samples, to: sink)
        }
        try flush(to: sink)
        try validate()
        return stream
    }

    /// Returns the jumps of the timestamps since the last call. A jump is known before the sink gets its sample.
    func takeJumps() -> [Timeline.Jump] {
        defer { newJumps = [] }
        return newJumps
    }

    /// Decodes one packet, or drains the decoder if `packet` is nil.
    private func decode(
        _ packet: UnsafeMutablePointer<AVPacket>?, into sink: Sink
    ) throws(ChunkingError) {
        guard let frame, let codec else { return }
        let sendStatus = avcodec_send_packet(codec, packet)
        if sendStatus < 0, sendStatus != LIBAV_ERROR_EOF { try recordError(sendStatus) }
        while true {
            let status = avcodec_receive_frame(codec, frame)
            if status == LIBAV_ERROR_AGAIN || status == LIBAV_ERROR_EOF { return }
            if status < 0 { return try recordError(status) }
            if frame.pointee.decode_error_flags != 0 {
                stream.damage.add(seconds: currentSeconds, "part of a frame was damaged; the decoder concealed it")
            }
            try placeOnTimeline(frame)
            losses.inspect(frame)
            try converter.convert(frame, rawBits: file.validBits ?? codec.pointee.bits_per_raw_sample) {
                (samples) throws(ChunkingError) in
                try self.append(samples, to: sink)
            }
            av_frame_unref(frame)
        }
    }

    private func append(_ samples: UnsafeRawBufferPointer, to sink: Sink) throws(ChunkingError) {
        if let layout = converter.layout {
            stream.layout = layout
            stream.samples += Int64(samples.count / layout.bytesPerFrame)
        }
        block.append(contentsOf: samples)
        if block.count >= Self.blockLength { try flush(to: sink) }
    }

    private func flush(to sink: Sink) throws(ChunkingError) {
        guard let layout = converter.layout, !block.isEmpty else { return }
        var full: [UInt8] = []
        full.reserveCapacity(2 * Self.blockLength)
        swap(&full, &block)
        try sink(full, layout, Int(converter.outputRate))
    }

    /// Records a frame's timestamp and warns if it jumps. The first frame also sets the stream's rate and channels.
    private func placeOnTimeline(_ frame: UnsafeMutablePointer<AVFrame>) throws(ChunkingError) {
        if stream.sourceRate == 0 {
            guard frame.pointee.sample_rate > 0 else { return try recordError(LIBAV_ERROR_INVALID_DATA) }
            stream.sourceRate = Int(frame.pointee.sample_rate)
            stream.channels = Int(frame.pointee.ch_layout.nb_channels)
            let rate = converter.outputRate == 0 ? frame.pointee.sample_rate : converter.outputRate
            stream.timeline = Timeline(sampleRate: Int(rate), mayChangeClock: file.mayChangeClock)
        }
        let timestamp = frame.pointee.best_effort_timestamp
        guard timestamp != LIBAV_NO_TIMESTAMP else { return }
        let seconds = file.seconds(at: timestamp)
        let isAfterDamage = stream.damage.end(seconds: seconds)
        let discontinuity = stream.timeline.record(
            sample: nextSample, seconds: seconds, isAfterDamage: isAfterDamage)
        guard let discontinuity else { return }
        if case .jump(let seconds) = discontinuity {
            newJumps.append(Timeline.Jump(sample: nextSample, seconds: seconds))
        }
        discontinuityCount += 1
        guard discontinuityCount <= Self.maxListedDiscontinuities else { return }
        let time = (stream.timeline.seconds(atStartOf: nextSample) * 1000).rounded() / 1000
        switch discontinuity {
        case .jump(let seconds):
            let step = (abs(seconds) * 1000).rounded() / 1000
            stream.warnings.append(
                "the timeline jumps \(Message(seconds > 0 ? "ahead" : "back")) by \(step) s to \(time) s")
        case .newClock:
            stream.warnings.append("the file's clock starts again at \(time) s, as in joined files; times continue")
        }
    }

    /// Logs an FFmpeg error as damage, so that decoding can continue. Throws only if memory ran out.
    private func recordError(_ status: Int32) throws(ChunkingError) {
        if status == LIBAV_ERROR_NO_MEMORY {
            throw ChunkingError(
                .outOfMemory, path: file.path, "decoding takes more memory than allowed",
                remedy: "raise \(option: .limitMemory)"
            )
        }
        stream.damage.add(seconds: currentSeconds, LibAV.message(status))
    }

    /// The offset of the next decoded frame, which counts samples that the converter has not emitted yet.
    private var nextSample: Int64 { stream.samples + Int64(converter.bufferedSamples) }

    private var currentSeconds: Double { stream.timeline.seconds(atEndBefore: nextSample) }

    /// Throws if nothing was decoded, and adds warnings about lost sound, inverted polarity and a truncated file.
    private func validate() throws(ChunkingError) {
        guard stream.samples > 0 else {
            throw ChunkingError(
                .undecodable, path: file.path, "no sound could be decoded from its \(file.codecName) stream",
                remedy: "check that it plays elsewhere and export it again")
        }
        if discontinuityCount > Self.maxListedDiscontinuities {
            stream.warnings.append("the timeline jumps or starts again \(discontinuityCount) times in all")
        }
        stream.warnings += losses.warnings
        if converter.mixesDifference {
            stream.warnings.append(
                "its two channels have opposite polarity and cancel out when mixed, so their difference was "
                    + "used instead")
        }
        let seconds = Double(stream.samples) / Double(stream.timeline.sampleRate)
        if let declared = file.declaredDuration, declared - seconds > max(0.5, declared * 0.01) {
            let (actual, expected) = ((seconds * 100).rounded() / 100, (declared * 100).rounded() / 100)
            stream.warnings.append(
                "the file declares \(expected) s but contains \(actual) s of audio: it may be cut off")
        }
    }
}
