import Foundation
import Testing

@testable import AudioChunker

/// Pause edge refinement and the measurements it relies on.
@Suite struct PauseEdgeTests {
    private static func levels(_ samples: [Int16], rate: Int, block: Int) -> BandLevels {
        var analyser = BandAnalyser(sampleRate: rate)
        for start in stride(from: 0, to: samples.count, by: block) {
            samples[start..<min(samples.count, start + block)].withUnsafeBufferPointer { analyser.process($0) }
        }
        analyser.finish()
        return analyser.levels(0..<analyser.frameCount)
    }

    private static func tone(_ frequency: Double, rate: Int, seconds: Double) -> [Int16] {
        (0..<Int(seconds * Double(rate))).map { index in
            Int16(10_000 * sin(2 * .pi * frequency * Double(index) / Double(rate)))
        }
    }

    /// Covers no decimation, and decimation by two, three and six.
    @Test(arguments: [8_000, 16_000, 22_050, 32_000, 44_100, 48_000, 96_000])
    func levelsDoNotDependOnBlocks(rate: Int) {
        var signal = Signal.talk(words: 2, noise: 0.01).samples.map { Int16(max(-1, min(1, $0)) * 32767) }
        signal.removeLast(signal.count % 2 == 0 ? 1 : 0)
        let whole = Self.levels(signal, rate: rate, block: signal.count)
        for block in [1, 7, 160, 1000] {
            let parts = Self.levels(signal, rate: rate, block: block)
            #expect(parts.levels == whole.levels)
        }
        let frames = Double(signal.count) / Double(rate) * Double(BandLevels.framesPerSecond)
        #expect(abs(Double(whole.frameCount) - frames) <= 1)
    }

    /// A −13.3 dBFS tone has that level in its own band at any rate, and is 20 dB lower two octaves away.
    @Test(arguments: [16_000, 44_100, 48_000], [0, 3, 5])
    func aToneIsInItsBand(rate: Int, band: Int) {
        let frequency = 250 * pow(24, Double(band) / 7)
        let levels = Self.levels(Self.tone(frequency, rate: rate, seconds: 0.5), rate: rate, block: 4096)
        let found = (0..<BandLevels.bandCount).map { Double(levels[30, $0]) / 2 - 120 }
        #expect(abs(found[band] + 13.3) < 1.5, "\(found)")
        for other in found.indices where abs(other - band) >= 3 { #expect(found[other] < -33, "\(found)") }
    }

    @Test(arguments: [2.0, 8, 32, 128])
    func evidenceIsNegativeForNoiseAndRisesWithLevel(freedom: Double) {
        let evidence = SpeechEvidence.shared
        let row = SpeechEvidence.row(freedom: Float(freedom))
        #expect(evidence.value(row: row, quarters: 0) < 0)
        let rising = (0..<200).map { evidence.value(row: row, quarters: $0) }
        #expect(zip(rising, rising.dropFirst()).allSatisfy { $0 <= $1 })
        #expect(rising[79] > 2)
        #expect(evidence.value(row: row, quarters: 10_000) == rising.max())
        #expect(evidence.value(row: row, quarters: -10_000) < 0)
    }

    /// The noise ranges from negligible to 10 dB below the words.
    @Test(arguments: [0, 0.0005, 0.01, 0.03] as [Float])
    func edgesMatchWordBoundaries(noise: Float) throws {
        let signal = Signal.talk(words: 10, noise: noise)
        let samples = signal.samples.map { Int16(max(-1, min(1, $0)) * 32767) }
        let levels = Self.levels(samples, rate: Signal.rate, block: 4096)
        let activity = ActivityDetector().detect(levels)
        let edges = PauseEdgeRefiner(levels: levels, speech: activity.speechLevels)
        let isSpeech = edges.refined(activity.isSpeech)
        let pauses = Runs(of: false, in: isSpeech).filter { $0.count > 20 && $0.lowerBound > 0 }
        try #require(pauses.count == signal.gaps.count)
        for (pause, gap) in zip(pauses, signal.gaps) {
            // Words fade in and out over 20 ms, which noise can mask.
            #expect(abs(Double(pause.lowerBound) / 100 - gap.lowerBound) < 0.04, "\(pause), \(gap)")
            #expect(abs(Double(pause.upperBound) / 100 - gap.upperBound) < 0.04, "\(pause), \(gap)")
        }
    }

    @Test(
        arguments: [
            ([8, 8, 8, -4, -4, -4], 3), ([-4, -4], 0), ([], 0),
            // Seven equally probable positions.
            ([8, 0, 0, 0, 0, 0, 0], 4),
            // The first two positions have most of the probability.
            ([8, 0, -1, -1, -1, -1], 1),
            // Strong late evidence outweighs a dip.
            ([8, -1, -1, -1, 6, 6, -4, -4], 6),
        ] as [([Float], Int)])
    func edgeIsThePosteriorModeOrMedian(evidence: [Float], edge: Int) {
        var posterior = EdgePosterior(capacity: evidence.count)
        for value in evidence { posterior.add(value) }
        #expect(posterior.edge() == edge)
    }

    @Test func silenceAndContinuousSpeechAreUnchanged() {
        let silence = Self.levels([Int16](repeating: 0, count: 48_000), rate: 16_000, block: 4096)
        let speech = [PiecewiseLinearCurve](
            repeating: PiecewiseLinearCurve(frames: silence.frameCount, step: 50), count: BandLevels.bandCount)
        let edges = PauseEdgeRefiner(levels: silence, speech: speech)
        for value in [true, false] {
            let frames = [Bool](repeating: value, count: silence.frameCount)
            #expect(edges.refined(frames) == frames)
        }
        #expect(PauseEdgeRefiner(levels: Self.levels([], rate: 16_000, block: 1), speech: speech).refined([]) == [])
    }

    @Test func quantilesAreInterpolated() {
        var counts = LevelHistogram(0...255)
        for level in [10, 10, 11, 11] { counts.add(level) }
        #expect(abs(counts.level(atQuantile: 0.5) - 10.5) < 1e-5)
        #expect(abs(counts.level(atQuantile: 0.25) - 10) < 1e-5)
        counts.add(10, times: -1)
        counts.add(10, times: -1)
        #expect(counts.total == 2)
        #expect(abs(counts.level(atQuantile: 0.5) - 11) < 1e-5)
    }
}
