import AudioFeatures
import Foundation
import QuorumCore
import ServiceRecords
import TextAlignment

/// Has a model listen once more to each stretch of speech that it left without words.
///
/// Whisper skips a quiet speaker beside a loud one, but transcribes the same speech when it hears nothing else.
/// The chunker can miss that speaker too, so the model also listens to the sounds in the chunker's pauses.
struct MissedSpeech {
    /// The most of a pause that is sent with the stretch beside it, because the chunker misses parts of faint speech.
    private static let maxMargin = 1.0
    /// The end of a pause that is left out, so that a loud neighbour does not limit the amplification.
    private static let clearance = 0.1
    /// Each stretch is amplified to this share of full scale.
    private static let peak: Float = 0.5
    /// The geometric mean of the words' probabilities below which a second attempt counts as a guess.
    private static let minConfidence = 0.35

    /// With whisper-tiny, music and noise stay below 0.2. Speech in loud noise can be as low, so a low value alone
    /// never overrules the chunker.
    private static let speechProbability = (absent: 0.2, present: 0.5)
    /// The chunker takes single notes for speech. They are shorter than this, and fill less than this share of the time.
    private static let maxNotes = (seconds: 1.0, share: 0.25)
    /// After this many sounds that are not speech, a window is taken to have music or noise in all of its pauses.
    private static let maxOtherSounds = 2

    /// What the model has made of a window.
    struct Result {
        let transcript: Transcript
        /// The chunker's, with the voices that it missed and without the music that it took for speech.
        let activity: SpeechActivity
        /// The voices that both the chunker and the first transcript missed. Their words may still be incomplete.
        let places: [PlaceToCheck]
    }

    /// The audio of the window, as `AudioWindow` writes it.
    let waveform: Waveform
    let activity: SpeechActivity
    let transcribe: (_ wav: Data) async throws -> TranscriptionResponse
    /// Returns the probability that somebody speaks, which costs less than a transcript, or nil if the model cannot tell.
    let listen: (_ wav: Data) async throws -> Double?

    /// Returns the sounds in the chunker's pauses in which the model hears somebody speak.
    func unnoticedVoices() async throws -> [UnnoticedSound] {
        var (voices, others) = ([UnnoticedSound](), 0)
        let sounds = UnnoticedSound.all(in: waveform, besides: activity)
        for sound in sounds.sorted(by: { $0.parts.seconds > $1.parts.seconds }) where others < Self.maxOtherSounds {
            let inner = sound.pause.lowerBound + Self.clearance...sound.pause.upperBound - Self.clearance
            if let wav = amplified(sound.time.clamped(to: inner)),
                try await listen(wav) ?? 0 >= Self.speechProbability.present
            {
                voices.append(sound)
            } else {
                others += 1
            }
        }
        return voices
    }

    /// Adds the words that are found to those of the window's response, as far as they are plausible.
    func filling(_ response: TranscriptionResponse, with voices: [UnnoticedSound]) async throws -> Result {
        var response = response
        response.activity = nil
        let given = response.transcript
        // A single word in a pause is a neighbour that the model has stretched, and must move out of the pause.
        func hasWords(_ voice: UnnoticedSound) -> Bool {
            given.words.compactMap(\.time).count(where: voice.pause.contains) > 1
        }
        response.activity = activity.adding(speech: voices.filter(hasWords).flatMap(\.parts))
        var filled = response.transcript
        let known = activity.adding(speech: voices.flatMap(\.parts))
        let skipped = voices.filter { !hasWords($0) }.map(\.time)
        let missed = filled.isTimed ? SpeechCheck(known).missedStretches(in: filled) : []
        var corrected = known
        for stretch in missed + skipped.filter({ !missed.contains(where: $0.overlaps) }) {
            let time = widened(stretch, in: known)
            guard let wav = amplified(time) else { continue }
            if Self.mayBeNotes(known.clamped(to: stretch)), !voices.contains(where: { $0.time.overlaps(stretch) }),
                try await listen(wav) ?? 1 < Self.speechProbability.absent
            {
                corrected = corrected.removingSpeech(in: stretch)
            } else if let heard = try await plausibleWords(in: wav, with: known.clamped(to: time)) {
                filled = filled.replacingWords(in: time, with: heard) ?? filled
            }
        }
        let places = skipped.map { PlaceToCheck(kind: .missingWords, start: $0.lowerBound, end: $0.upperBound) }
        return Result(transcript: filled, activity: corrected, places: places)
    }

    private static func mayBeNotes(_ stretch: SpeechActivity) -> Bool {
        stretch.speech.allSatisfy { $0.seconds < maxNotes.seconds }
            && stretch.speechSeconds < maxNotes.share * (stretch.bounds.upperBound - stretch.bounds.lowerBound)
    }

    /// Extends a stretch into the pauses that adjoin it.
    private func widened(_ stretch: ClosedRange<Double>, in activity: SpeechActivity) -> ClosedRange<Double> {
        let pauses = activity.speech.gaps(in: activity.bounds)
        func margin(_ pause: Range<Double>?) -> Double {
            min(max((pause?.seconds ?? 0) - Self.clearance, 0), Self.maxMargin)
        }
        let before = margin(pauses.first { $0.upperBound == stretch.lowerBound })
        let after = margin(pauses.first { $0.lowerBound == stretch.upperBound })
        return stretch.lowerBound - before...stretch.upperBound + after
    }

    /// Returns a part of the window as a WAV file, or nil if it is digital silence.
    private func amplified(_ time: ClosedRange<Double>) -> Data? {
        let rate = Double(waveform.sampleRate)
        let range = Int(time.lowerBound * rate)..<Int(time.upperBound * rate)
        let samples = waveform.samples[range.clamped(to: waveform.samples.indices)]
        guard let loudest = samples.lazy.map(abs).max(), loudest > 0 else { return nil }
        let amplified = Waveform(samples: samples.map { $0 * Self.peak / loudest }, sampleRate: waveform.sampleRate)
        return Data(amplified.wavFile)
    }

    /// - Parameter activity: Its bounds are the time of the audio within the window.
    private func plausibleWords(in wav: Data, with activity: SpeechActivity) async throws -> Transcript? {
        var response = try await transcribe(wav)
        let own = activity.moved(by: -activity.bounds.lowerBound)
        response.activity = own
        let heard = response.transcript
        let logarithms = heard.words.compactMap(\.confidence).map(log)
        guard heard.hasSpeech, heard.isTimed, SpeechCheck(own).checked(heard).places.isEmpty,
            logarithms.reduce(0, +) >= Double(logarithms.count) * log(Self.minConfidence)
        else { return nil }
        return heard.moved(by: activity.bounds.lowerBound)
    }
}

extension SpeechActivity {
    fileprivate func adding(speech added: [Range<Double>]) -> SpeechActivity {
        guard !added.isEmpty else { return self }
        func gaps(_ ranges: [Range<Double>]) -> [Range<Double>] {
            (ranges + added).sorted { $0.lowerBound < $1.lowerBound }.gaps(in: bounds)
        }
        return SpeechActivity(during: bounds, pauses: gaps(speech), silences: gaps(sounds))
    }

    fileprivate func removingSpeech(in time: ClosedRange<Double>) -> SpeechActivity {
        let kept = [time.lowerBound..<time.upperBound].gaps(in: bounds).flatMap {
            speech.parts(in: $0.lowerBound...$0.upperBound)
        }
        return SpeechActivity(during: bounds, pauses: kept.gaps(in: bounds), silences: sounds.gaps(in: bounds))
    }
}
