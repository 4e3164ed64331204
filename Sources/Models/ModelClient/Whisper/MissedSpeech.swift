import AudioFeatures
import Foundation
import QuorumCore
import TextAlignment

/// Has a model listen once more to each stretch of speech that it left without words.
///
/// Whisper skips a quiet speaker beside a loud one, but transcribes the same speech when it hears nothing else.
struct MissedSpeech {
    /// The most of a pause that is sent with the stretch beside it, because the chunker misses parts of faint speech.
    private static let maxMargin = 1.0
    /// The end of a pause that is left out, so that a loud neighbour does not limit the amplification.
    private static let clearance = 0.1
    /// Each stretch is amplified to this share of full scale.
    private static let peak: Float = 0.5
    /// The geometric mean of the words' probabilities below which a second attempt counts as a guess.
    private static let minConfidence = 0.35

    /// The audio of the window, as `AudioWindow` writes it.
    let wav: Data
    let activity: SpeechActivity
    let transcribe: (_ wav: Data) async throws -> TranscriptionResponse

    /// Returns the window's transcript with the words that were found, as far as they are plausible.
    func filling(_ transcript: Transcript) async throws -> Transcript {
        let stretches = SpeechCheck(activity).missedStretches(in: transcript)
        guard transcript.isTimed, !stretches.isEmpty else { return transcript }
        let waveform = try Waveform(decoding: [UInt8](wav))
        var filled = transcript
        for stretch in stretches {
            let time = widened(stretch)
            guard let heard = try await plausibleWords(in: time, of: waveform) else { continue }
            filled = filled.replacingWords(in: time, with: heard) ?? filled
        }
        return filled
    }

    /// Extends a stretch into the pauses that adjoin it.
    private func widened(_ stretch: ClosedRange<Double>) -> ClosedRange<Double> {
        let pauses = activity.speech.gaps(in: activity.bounds)
        func margin(_ pause: Range<Double>?) -> Double {
            min(max((pause?.seconds ?? 0) - Self.clearance, 0), Self.maxMargin)
        }
        let before = margin(pauses.first { $0.upperBound == stretch.lowerBound })
        let after = margin(pauses.first { $0.lowerBound == stretch.upperBound })
        return stretch.lowerBound - before...stretch.upperBound + after
    }

    private func plausibleWords(in time: ClosedRange<Double>, of waveform: Waveform) async throws -> Transcript? {
        let rate = Double(waveform.sampleRate)
        let range = Int(time.lowerBound * rate)..<Int(time.upperBound * rate)
        let samples = waveform.samples[range.clamped(to: waveform.samples.indices)]
        guard let loudest = samples.lazy.map(abs).max(), loudest > 0 else { return nil }
        let amplified = Waveform(samples: samples.map { $0 * Self.peak / loudest }, sampleRate: waveform.sampleRate)
        var response = try await transcribe(Data(amplified.wavFile))
        let own = activity.clamped(to: time).moved(by: -time.lowerBound)
        response.activity = own
        let heard = response.transcript
        let logarithms = heard.words.compactMap(\.confidence).map(log)
        guard heard.hasSpeech, heard.isTimed, SpeechCheck(own).checked(heard).places.isEmpty,
            logarithms.reduce(0, +) >= Double(logarithms.count) * log(Self.minConfidence)
        else { return nil }
        return heard.moved(by: time.lowerBound)
    }
}
