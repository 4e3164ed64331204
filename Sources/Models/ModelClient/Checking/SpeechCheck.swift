import QuorumCore
import ServiceRecords
import TextAlignment

/// Compares a transcript with the speech that the chunker found in its audio.
///
/// Only the amount of text is compared, so the check needs no knowledge of the language. A transcript without word times
/// is judged as a whole. All times are seconds of the audio.
struct SpeechCheck {
    /// A stretch of the audio, and by how much it exceeds a limit. A negative excess makes up for that of its neighbours.
    private struct Stretch {
        let time: ClosedRange<Double>
        let excess: Double
    }

    /// In letters a second; see `SpokenLength`. Ordinary speech has about 14, and very fast speech 25.
    private static let maxPace = 35.0
    /// The letters beyond that pace that are put down to wrong word times, and to speech that the chunker missed.
    private static let toleratedLetters = 60.0
    /// Less speech than this may be a laugh or a hesitation, which models leave out.
    private static let minMissedSeconds = 1.0
    /// The sounds beside a voice that its words need not account for.
    private static let toleratedSoundSeconds = 1.5
    /// A word that is further than this from all speech was not misplaced, but invented or sung.
    private static let maxSecondsFromSpeech = 1.0
    /// How far the speech of a word can reach beyond the time that a model gives it.
    private static let maxWordEdgeSeconds = 0.4
    /// A model may give the words that it invents no time at all.
    private static let minPlaceSeconds = 1.0

    private let activity: SpeechActivity
    private let speech: [Range<Double>]
    private let sounds: [Range<Double>]

    init(_ activity: SpeechActivity) {
        self.activity = activity
        speech = activity.speech
        sounds = activity.sounds
    }

    /// Returns the transcript without the repeats that nobody can have said, and the places that a person should check.
    ///
    /// A repetition for which the audio has time may be a chant, so it is listed but kept.
    func checked(_ transcript: Transcript) -> (transcript: Transcript, places: [PlaceToCheck]) {
        var (kept, places) = (transcript, [PlaceToCheck]())
        // Cutting from the end keeps the offsets of the other repetitions valid.
        for repetition in Repetition.all(in: transcript.scalars).reversed() {
            let words = transcript.words(overlapping: repetition.range)
            let time = words.time ?? activity.bounds
            places.append(place(.repeats, around: time))
            let length = words.time == nil ? transcript.spokenLength : words.spokenLength
            // The chunker can take a chant for music, so any sound counts as time to say the words in.
            let seconds = max(speech.seconds(in: time), sounds.seconds(in: time))
            if Double(length) > Self.maxPace * seconds + Self.toleratedLetters { kept = kept.cutting(repetition) }
        }
        let others =
            (crowdedStretches(in: kept) + stretchesApartFromSpeech(in: kept)).map { place(.tooManyWords, around: $0) }
            + missedStretches(in: kept).map { place(.missingWords, around: $0) }
        // A loop explains whatever else is wrong at its time.
        let unexplained = others.filter { other in
            !places.contains { max($0.start - other.start, other.end - $0.end) <= Self.maxWordEdgeSeconds }
        }
        return (kept, (places + unexplained).joined())
    }

    /// Returns the stretches that have far more speech than their words can account for.
    func missedStretches(in transcript: Transcript) -> [ClosedRange<Double>] {
        var stretches: [Stretch] = []
        var end = activity.bounds.lowerBound
        func append(until next: Double, accountingFor seconds: Double) {
            let time = end...max(end, next)
            stretches.append(Stretch(time: time, excess: speech.seconds(in: time) - seconds))
            end = time.upperBound
        }
        for (time, words) in transcript.timedGroups(within: activity.bounds) {
            append(until: time.lowerBound, accountingFor: 0)
            append(until: time.upperBound, accountingFor: words.reduce(0) { $0 + $1.longestSeconds })
        }
        append(until: activity.bounds.upperBound, accountingFor: 0)
        return Self.runs(of: stretches, exceeding: Self.minMissedSeconds).map(trimmed)
    }

    /// Narrows a time to its speech, without the edges of the neighbouring words, whose times are inexact.
    private func trimmed(_ time: ClosedRange<Double>) -> ClosedRange<Double> {
        let parts = speech.parts(in: time).filter { $0.seconds > Self.maxWordEdgeSeconds || speech.contains($0) }
        return parts.extent(in: time) ?? time
    }

    /// Returns whether a transcript could be that of a voice which the chunker took for other sounds.
    ///
    /// Such a voice gives words throughout the sounds. For music and noise, a model invents a short phrase or a loop.
    func fillsSounds(_ transcript: Transcript) -> Bool {
        sounds.seconds - transcript.words.reduce(0) { $0 + $1.longestSeconds } <= Self.toleratedSoundSeconds
            && Repetition.all(in: transcript.scalars).isEmpty
    }

    /// Returns the stretches that have more words than anybody can say in their speech.
    private func crowdedStretches(in transcript: Transcript) -> [ClosedRange<Double>] {
        // Audio without any speech is sent only on request, because it may be a song.
        let voiced = speech.isEmpty ? sounds : speech
        var stretches: [Stretch] = []
        var end = activity.bounds.lowerBound
        for (time, words) in transcript.timedGroups(within: activity.bounds) {
            let seconds = voiced.seconds(in: end...max(end, time.upperBound))
            let length = Transcript(words: Array(words)).spokenLength
            stretches.append(Stretch(time: time, excess: Double(length) - Self.maxPace * seconds))
            end = max(end, time.upperBound)
        }
        return Self.runs(of: stretches, exceeding: Self.toleratedLetters)
    }

    /// Returns the stretches with words where nobody speaks, such as "Thank you." over the closing music.
    ///
    /// A note in brackets, such as "(music)", claims no speech.
    private func stretchesApartFromSpeech(in transcript: Transcript) -> [ClosedRange<Double>] {
        guard !speech.isEmpty else { return [] }
        let margin = Self.maxSecondsFromSpeech
        let runs = transcript.words.filter { $0.extent != nil }.split { word in
            word.extent.map { speech.seconds(in: $0.lowerBound - margin...$0.upperBound + margin) } != 0
        }
        return runs.filter { !["(", "["].contains($0.first?.scalars.first) }
            .compactMap { Transcript(words: Array($0)).time }
    }

    /// Returns the times of the runs of stretches whose total excess is above a limit. Each run ends at its peak.
    private static func runs(of stretches: [Stretch], exceeding limit: Double) -> [ClosedRange<Double>] {
        var runs: [ClosedRange<Double>] = []
        var (start, end, total, peak) = (0.0, 0.0, 0.0, 0.0)
        for stretch in stretches {
            if total == 0 { start = stretch.time.lowerBound }
            total += stretch.excess
            if total > peak { (peak, end) = (total, stretch.time.upperBound) }
            // A long run must not use its excess up on the sound words after it, and so reach the next run.
            guard total <= 0 || peak - total > limit else { continue }
            if peak > limit { runs.append(start...max(start, end)) }
            (total, peak) = (0, 0)
        }
        return peak > limit ? runs + [start...max(start, end)] : runs
    }

    private func place(_ kind: PlaceToCheck.Kind, around time: ClosedRange<Double>) -> PlaceToCheck {
        let time = (time == activity.bounds ? speech.extent(in: time) ?? time : time).clamped(to: activity.bounds)
        let margin = max(0, Self.minPlaceSeconds - (time.upperBound - time.lowerBound)) / 2
        let widened = (time.lowerBound - margin...time.upperBound + margin).clamped(to: activity.bounds)
        return PlaceToCheck(kind: kind, start: widened.lowerBound, end: widened.upperBound)
    }
}

extension [Range<Double>] {
    /// Returns the parts of these sorted ranges that lie within a time.
    ///
    /// - Complexity: O(*n*) for *n* ranges.
    func parts(in time: ClosedRange<Double>) -> [Range<Double>] {
        map { $0.clamped(to: time.lowerBound..<time.upperBound) }.filter { !$0.isEmpty }
    }

    fileprivate func seconds(in time: ClosedRange<Double>) -> Double { parts(in: time).seconds }

    /// Returns the time from the first to the last part within a time, or nil if there is none.
    fileprivate func extent(in time: ClosedRange<Double>) -> ClosedRange<Double>? {
        let parts = parts(in: time)
        return parts.first.map { $0.lowerBound...parts[parts.count - 1].upperBound }
    }
}
