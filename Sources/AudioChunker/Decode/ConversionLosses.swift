import CLibAV
import QuorumCore

/// Notes sound that a lossless source has and its chunks will lack.
///
/// Lossy sources are exempt: their decoders overshoot as a rule, and their subwoofer channel holds only bass.
struct ConversionLosses {
    /// A smaller excess over full scale (0.1 dB) is inaudible.
    private static let maxPeak = 1.012

    private let mixesLossless: Bool
    private let isFloatPCM: Bool
    private var omittedChannel: Int?
    private var peak = 0.0

    init(codec: String, channels: ChannelChoice) {
        mixesLossless = channels == .mix && (codec.hasPrefix("pcm_") || ["flac", "alac", "wavpack"].contains(codec))
        isFloatPCM = codec.hasPrefix("pcm_f")
    }

    var warnings: [Message] {
        var warnings: [Message] = []
        if let omittedChannel {
            warnings.append(
                "its channel \(omittedChannel) (counted from 0) is taken for a subwoofer's and left out of the mix; "
                    + "if it is a microphone's, cut each channel on its own")
        }
        if peak > Self.maxPeak {
            warnings.append(
                "its samples reach \((peak * 100).rounded() / 100) times full scale and were clipped; lower its volume")
        }
        return warnings
    }

    mutating func inspect(_ frame: UnsafePointer<AVFrame>) {
        let layout = frame.pointee.ch_layout
        if mixesLossless, layout.nb_channels > 2, omittedChannel == nil { omittedChannel = Self.subwoofer(in: layout) }
        guard isFloatPCM else { return }
        let count = Int(frame.pointee.nb_samples) * Int(layout.nb_channels)
        guard let samples = UnsafeRawPointer(frame.pointee.data.0) else { return }
        switch AVSampleFormat(rawValue: frame.pointee.format) {
        case AV_SAMPLE_FMT_FLT: notePeak(of: samples.assumingMemoryBound(to: Float.self), count: count)
        case AV_SAMPLE_FMT_DBL: notePeak(of: samples.assumingMemoryBound(to: Double.self), count: count)
        default: break
        }
    }

    private mutating func notePeak(of samples: UnsafePointer<some BinaryFloatingPoint>, count: Int) {
        for index in 0..<count where abs(samples[index]) > 1 { peak = max(peak, Double(abs(samples[index]))) }
    }

    /// A file that names no layout gets FFmpeg's default, which has a subwoofer for three channels and for six to eight.
    private static func subwoofer(in source: AVChannelLayout) -> Int? {
        var layout = source
        if source.order == AV_CHANNEL_ORDER_UNSPEC { av_channel_layout_default(&layout, source.nb_channels) }
        let bit: UInt64 = 1 << AV_CHAN_LOW_FREQUENCY.rawValue
        guard layout.order == AV_CHANNEL_ORDER_NATIVE, layout.u.mask & bit != 0 else { return nil }
        return (layout.u.mask & (bit - 1)).nonzeroBitCount
    }
}
