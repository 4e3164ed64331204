import Testing

@testable import AudioChunker

/// How disagreements between the energy detector and the model are resolved, on 20 s of synthetic frames.
@Suite struct DetectorFusionTests {
    private static let frames = 2000

    /// Fuses energy flags that are silent in `silences` with a model track that drops to `floor` in `pauses` (seconds).
    private static func fuse(
        silences: [ClosedRange<Double>], pauses: [ClosedRange<Double>], floor: Float = 0.02
    ) -> Activity {
        let isSpeech = (0..<frames).map { frame in !silences.contains { $0.contains(Double(frame) / 100) } }
        let probabilities = (0..<frames * 160 / 512).map { window -> Float in
            pauses.contains { $0.contains(Double(window) * SpeechTrack.windowSeconds) } ? floor : 0.98
        }
        let activity = Activity(
            excess: isSpeech.map { $0 ? 20 : 0 }, range: PiecewiseLinearCurve(frames: frames, step: 50),
            speechLevels: [],
            isSpeech: isSpeech)
        return DetectorFusion(SpeechTrack(probabilities: probabilities)).fuse(activity)
    }

    private static let regular: [ClosedRange<Double>] = [2.0...2.5, 6.0...6.5, 14.0...14.5, 18.0...18.5]

    @Test func usesEnergyBoundariesWhenBothAgree() {
        let late = Self.regular.map { $0.lowerBound + 0.09...$0.upperBound + 0.03 }
        let fused = Self.fuse(silences: Self.regular, pauses: late)
        #expect(fused.isSpeech == Self.fuse(silences: Self.regular, pauses: Self.regular).isSpeech)
        #expect(Runs(of: false, in: fused.isSpeech).map(\.lowerBound) == [200, 600, 1400, 1800])
    }

    @Test func musicInAPauseIsNotSpeech() {
        let fused = Self.fuse(silences: Self.regular, pauses: Self.regular + [10.0...10.6])
        let runs = Array(Runs(of: false, in: fused.isSpeech))
        #expect(runs.count == 5)
        #expect(runs.contains { abs($0.lowerBound - 1000) < 15 && abs($0.upperBound - 1060) < 10 })
    }

    @Test func silenceWithinSpeechIsNotAPause() {
        let fused = Self.fuse(silences: Self.regular + [10.0...10.4], pauses: Self.regular)
        #expect(fused.isSpeech[1000...1040].allSatisfy { $0 })
        #expect(Runs(of: false, in: fused.isSpeech).reduce(0) { count, _ in count + 1 } == 4)
    }

    @Test(arguments: [(0.12, 5), (0.4, 4)])
    func onlyWordLengthDetectionsRemoveAPause(heard: Double, pauses: Int) {
        // The model fires at the end of the energy detector's pause, dips, and then detects the next word.
        let begin = 10.52 - heard
        let fused = Self.fuse(
            silences: Self.regular + [10.0...10.6], pauses: Self.regular + [10.0...begin, 10.52...10.6])
        #expect(Array(Runs(of: false, in: fused.isSpeech)).count { $0.count > 45 } == pauses)
    }

    @Test func ignoresTheModelUnderBabble() {
        let fused = Self.fuse(silences: Self.regular, pauses: Self.regular, floor: 0.9)
        #expect(Runs(of: false, in: fused.isSpeech).map(\.count) == [51, 51, 51, 51])
    }

    @Test func emptyTrackChangesNothing() {
        let activity = Activity(
            excess: [0], range: PiecewiseLinearCurve(frames: 1, step: 50), speechLevels: [], isSpeech: [true])
        #expect(DetectorFusion(SpeechTrack(probabilities: [])).fuse(activity).isSpeech == [true])
    }
}
