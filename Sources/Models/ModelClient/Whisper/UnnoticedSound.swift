import AudioFeatures
import Foundation
import TextAlignment

/// The sound in one of the chunker's pauses. It may be music or a noise, or a voice that is too faint for the chunker.
struct UnnoticedSound {
    private static let frameSeconds = 0.05
    /// A sound has this many times the power of the noise floor, which is 8 dB more.
    private static let minPowerRatio: Float = 6.3
    /// -65 dBFS. It takes the place of the floor where the pauses are digital silence.
    private static let minPower: Float = 3.2e-7
    /// A shorter sound is a click.
    private static let minPartSeconds = 0.1
    /// A shorter sound at either end of a pause is the edge of a word, or its echo.
    private static let maxEdgeSeconds = 0.5
    /// Added on both sides of a sound, for the soft edges of words and the gaps between them.
    private static let padding = 0.2
    /// Less sound than this, with its padding, may be a breath.
    private static let minSeconds = 1.1

    let pause: Range<Double>
    /// In order, and never empty.
    let parts: [Range<Double>]

    var time: ClosedRange<Double> { parts[0].lowerBound...parts[parts.count - 1].upperBound }

    /// Measures the samples, because the chunker's waveform is too coarse for a faint voice.
    static func all(in waveform: Waveform, besides activity: SpeechActivity) -> [UnnoticedSound] {
        let quiet = quietFrames(of: waveform)
        return activity.speech.gaps(in: activity.bounds).compactMap { pause in
            let time = pause.lowerBound...pause.upperBound
            let padded = quiet.gaps(in: time).filter { part in
                let isAtEdge = part.lowerBound == pause.lowerBound || part.upperBound == pause.upperBound
                return part.seconds >= (isAtEdge ? maxEdgeSeconds : minPartSeconds)
            }
            .map { $0.lowerBound - padding..<$0.upperBound + padding }
            // Taking the gaps twice clamps the ranges, and joins those that overlap.
            let parts = padded.gaps(in: time).gaps(in: time)
            return parts.seconds >= minSeconds ? UnnoticedSound(pause: pause, parts: parts) : nil
        }
    }

    private static func quietFrames(of waveform: Waveform) -> [Range<Double>] {
        let length = max(1, Int(frameSeconds * Double(waveform.sampleRate)))
        let powers = waveform.powers(frameLength: length)
        guard !powers.isEmpty else { return [] }
        let threshold = max(minPower, minPowerRatio * powers.sorted()[powers.count / 20])
        return powers.indices.filter { powers[$0] < threshold }.map {
            Double($0) * frameSeconds..<Double($0 + 1) * frameSeconds
        }
    }
}
