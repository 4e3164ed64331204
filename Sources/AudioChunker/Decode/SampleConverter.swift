import CLibAV
import QuorumCore

/// Converts decoded frames to interleaved PCM with libswresample. A downmix matches `ffmpeg -ac 1 -f s16le` exactly.
///
/// - 16-bit mono passes through unchanged.
/// - Deeper integer formats become 24-bit, as with `ffmpeg -c:a pcm_s24le`. `DepthReducer` dithers whenever bits are
///   lost, either from 32 to 24 or because 16 were requested.
/// - Floats, which lossy codecs produce, are scaled by 32768, rounded and clipped, without dither.
/// - Channels are mixed with their layout's weights: (left + right) / 2 for stereo. See also `PolarityDetector`.
/// - The source's rate is kept unless another is requested. If the rate or channels change mid-stream, the output keeps
///   the initial ones.
final class SampleConverter {
    typealias Sink = (UnsafeRawBufferPointer) throws(ChunkingError) -> Void

    /// The format of the decoder's frames. The resampler is rebuilt whenever it changes.
    private struct Input: Equatable {
        let format: Int32
        let rate: Int32
        let channels: Int32
        let mask: UInt64
    }

    private let path: String
    private let choice: ChannelChoice
    private let depth: BitDepth?
    private var resampler: FrameResampler?
    /// Produces the difference of two channels until `PolarityDetector` has decided.
    private var difference: FrameResampler?
    private var polarity: PolarityDetector?
    private var input: Input?
    /// The layout of libswresample's output, before a channel is selected or the depth is reduced.
    private var converted = SampleLayout()
    private var reducer: DepthReducer?
    /// The output rate and layout are known after the first frame.
    private(set) var outputRate: Int32
    private(set) var layout: SampleLayout?

    /// - Parameter rate: The output rate, or nil to keep the source's.
    /// - Parameter depth: The output depth. If nil, it is 24 bits for sources deeper than 16, and otherwise 16.
    init(path: String, rate: Int32?, channels choice: ChannelChoice = .mix, depth: BitDepth? = .sixteen) {
        self.path = path
        self.choice = choice
        self.depth = depth
        outputRate = rate ?? 0
    }

    /// The number of converted samples that are held back until the polarity is known.
    var bufferedSamples: Int { polarity?.bufferedSamples ?? 0 }

    /// Whether stereo was downmixed as a difference because the channels cancel out.
    var mixesDifference: Bool { polarity?.mix == .difference }

    /// - Parameter rawBits: The number of significant bits in a decoded integer, or 0 if all are significant.
    func convert(_ frame: UnsafeMutablePointer<AVFrame>, rawBits: Int32, into sink: Sink) throws(ChunkingError) {
        let count = frame.pointee.nb_samples
        guard count > 0 else { return }
        let sourceLayout = frame.pointee.ch_layout
        let mask = sourceLayout.order == AV_CHANNEL_ORDER_NATIVE ? sourceLayout.u.mask : 0
        let incoming = Input(
            format: frame.pointee.format, rate: frame.pointee.sample_rate, channels: sourceLayout.nb_channels,
            mask: mask)
        if incoming != input {
            try flush(into: sink)
            if layout == nil { try chooseLayout(incoming, rawBits) }
            try configure(incoming, sourceLayout)
        }
        // Without a resampler, the frame is already 16-bit mono at the output rate.
        guard let resampler else {
            let samples = UnsafeRawPointer(frame.pointee.extended_data[0]!)
            return try sink(UnsafeRawBufferPointer(start: samples, count: Int(count) * 2))
        }
        let planes = UnsafeMutableRawPointer(frame.pointee.extended_data!)
            .assumingMemoryBound(to: UnsafePointer<UInt8>?.self)
        try emit(resampler, planes, count, into: sink)
    }

    /// Emits any buffered samples.
    func flush(into sink: Sink) throws(ChunkingError) {
        if let resampler, input?.rate != outputRate { try emit(resampler, nil, 0, into: sink) }
        if difference != nil, var samples = polarity?.decide() { try emit(&samples, into: sink) }
        difference = nil
    }

    private func emit(
        _ resampler: FrameResampler, _ planes: UnsafeMutablePointer<UnsafePointer<UInt8>?>?, _ count: Int32,
        into sink: Sink
    ) throws(ChunkingError) {
        let samples = try frames(of: resampler, planes, count)
        guard let difference else { return try emit(samples, into: sink) }
        let differenceSamples = try frames(of: difference, planes, count)
        var ready = polarity?.add(UnsafeRawBufferPointer(samples), UnsafeRawBufferPointer(differenceSamples)) ?? []
        // Once the polarity is known, keep only the resampler that produces the chosen mix.
        if polarity?.mix != nil {
            if mixesDifference { self.resampler = difference }
            self.difference = nil
        }
        try emit(&ready, into: sink)
    }

    private func frames(
        of resampler: FrameResampler, _ planes: UnsafeMutablePointer<UnsafePointer<UInt8>?>?, _ count: Int32
    ) throws(ChunkingError) -> UnsafeMutableRawBufferPointer {
        do {
            return try resampler.convert(planes, count)
        } catch {
            throw failure(error)
        }
    }

    private func emit(_ samples: inout [UInt8], into sink: Sink) throws(ChunkingError) {
        try samples.withUnsafeMutableBufferPointer { (samples) throws(ChunkingError) in
            try emit(UnsafeMutableRawBufferPointer(samples), into: sink)
        }
    }

    /// Selects the channel and reduces the depth in place, then emits the result.
    private func emit(_ samples: UnsafeMutableRawBufferPointer, into sink: Sink) throws(ChunkingError) {
        let frames = samples.count / converted.bytesPerFrame
        guard frames > 0 else { return }
        let channels = converted.channels
        let (samples16, samples32) = (
            samples.assumingMemoryBound(to: Int16.self), samples.assumingMemoryBound(to: Int32.self)
        )
        if case .one(let channel) = choice, channels > 1 {
            switch converted.depth {
            case .sixteen: for frame in 0..<frames { samples16[frame] = samples16[frame * channels + channel] }
            case .twentyFour: for frame in 0..<frames { samples32[frame] = samples32[frame * channels + channel] }
            }
        }
        let kept = layout ?? converted
        let count = frames * kept.channels
        if converted.depth == .twentyFour, reducer != nil {
            reducer?.reduce(UnsafeMutableBufferPointer(rebasing: samples32[..<count]))
            if kept.depth == .sixteen { for index in 0..<count { samples16[index] = Int16(samples32[index] >> 16) } }
        }
        try sink(UnsafeRawBufferPointer(rebasing: samples[..<(frames * kept.bytesPerFrame)]))
    }

    /// Chooses the output layout from the first frame.
    private func chooseLayout(_ incoming: Input, _ rawBits: Int32) throws(ChunkingError) {
        let format = av_get_packed_sample_fmt(AVSampleFormat(rawValue: incoming.format))
        let isInteger = format == AV_SAMPLE_FMT_S32 || format == AV_SAMPLE_FMT_S64
        let sourceBits = isInteger ? (rawBits > 0 ? Int(rawBits) : 32) : 16
        let kept = depth ?? (sourceBits > 16 ? .twentyFour : .sixteen)
        if isInteger, sourceBits > kept.rawValue { reducer = DepthReducer(to: kept) }

        switch choice {
        case .mix: converted.channels = 1
        case .split: converted.channels = Int(incoming.channels)
        case .one(let channel):
            guard channel < Int(incoming.channels) else {
                let last = incoming.channels - 1
                let available: Message = last == 0 ? "it has only channel 0" : "its channels are 0 to \(last)"
                throw ChunkingError(
                    .invalidSettings, path: path,
                    "there is no channel \(channel): \(available)",
                    remedy: "choose one of them, or mix them")
            }
            converted.channels = Int(incoming.channels)
        }
        converted.depth = kept == .twentyFour || reducer != nil ? .twentyFour : .sixteen
        layout = SampleLayout(channels: choice == .split ? converted.channels : 1, depth: kept)
    }

    /// Creates the resamplers for a new input format.
    private func configure(_ incoming: Input, _ source: AVChannelLayout) throws(ChunkingError) {
        resampler = nil
        input = incoming
        if outputRate == 0 { outputRate = incoming.rate }
        let is16Bit = incoming.format == AV_SAMPLE_FMT_S16.rawValue || incoming.format == AV_SAMPLE_FMT_S16P.rawValue
        // 16-bit mono at the output rate needs no resampler.
        if is16Bit, incoming.channels == 1, incoming.rate == outputRate, converted == SampleLayout() { return }

        var (from, target) = layouts(of: source, channels: incoming.channels)
        defer {
            av_channel_layout_uninit(&from)
            av_channel_layout_uninit(&target)
        }
        // If FFmpeg has no default layout for this many channels, they get equal weights.
        let hasUnknownLayout = from.order == AV_CHANNEL_ORDER_UNSPEC && converted.channels == 1
        let equalWeights = [Double](repeating: 1 / Double(incoming.channels), count: Int(incoming.channels))
        let downmixesStereo = choice == .mix && incoming.channels == 2
        do throws(FrameResampler.Status) {
            let (input, output) = (
                FrameResampler.Format(
                    layout: from, format: AVSampleFormat(rawValue: incoming.format), rate: incoming.rate),
                FrameResampler.Format(
                    layout: target, format: converted.depth == .sixteen ? AV_SAMPLE_FMT_S16 : AV_SAMPLE_FMT_S32,
                    rate: outputRate)
            )
            func resampler(weights: [Double]? = nil) throws(FrameResampler.Status) -> FrameResampler {
                try FrameResampler(from: input, to: output, bytesPerFrame: converted.bytesPerFrame, weights: weights)
            }
            if downmixesStereo, polarity == nil {
                polarity = PolarityDetector(depth: converted.depth, rate: Int(outputRate))
                difference = try resampler(weights: Self.differenceWeights)
            }
            self.resampler = try resampler(
                weights: downmixesStereo && mixesDifference
                    ? Self.differenceWeights : hasUnknownLayout ? equalWeights : nil)
        } catch {
            throw failure(error)
        }
    }

    /// Returns the input and output channel layouts for libswresample.
    private func layouts(of source: AVChannelLayout, channels: Int32) -> (
        from: AVChannelLayout, target: AVChannelLayout
    ) {
        var (from, target, sourceLayout) = (AVChannelLayout(), AVChannelLayout(), source)
        if sourceLayout.order == AV_CHANNEL_ORDER_UNSPEC {
            av_channel_layout_default(&from, channels)
        } else {
            av_channel_layout_copy(&from, &sourceLayout)
        }
        if converted.channels == Int(channels), converted.channels > 1 {
            av_channel_layout_copy(&target, &from)
        } else {
            av_channel_layout_default(&target, Int32(converted.channels))
        }
        return (from, target)
    }

    private static let differenceWeights = [0.5, -0.5]

    private func failure(_ status: FrameResampler.Status) -> ChunkingError {
        ChunkingError(
            .undecodable, path: path, "its samples can't be converted (\(LibAV.message(status.code)))",
            remedy: "export it as a WAV or FLAC file with one or two channels")
    }
}
