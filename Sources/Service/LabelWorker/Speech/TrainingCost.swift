import Foundation
package import LabelStore
import ModelClient
package import ModelRuntime
import QuorumCore

/// The time and disk space that a training needs on this machine. Whisper pads every clip to 30 seconds, so both
/// depend on the number of clips and not on their length.
package struct TrainingCost: Sendable {
    static let clipsPerStep = 2
    /// What whisper-tiny takes for a clip on one core with AVX2.
    private static let secondsToLearn = 2.3
    private static let secondsToTranscribe = 3.2
    private static let secondsToLoad = 15.0
    /// The features of a clip, in the export and in the loader's cache.
    private static let bytesPerClipAndMelBin = 2 * 3000 * 4
    /// Two checkpoints with the optimiser's state, while one replaces the other.
    private static let copiesOfWeights = 6
    private static let reservedBytes = 250_000_000

    let exportSeconds: Double
    let trainingSeconds: Double
    let testingSeconds: Double
    let diskBytes: Int

    package var seconds: Double { exportSeconds + trainingSeconds + testingSeconds }

    package init(_ settings: Training.Settings, base: LocalWhisper, trainClips: Int, testClips: Int, usesGPU: Bool) {
        let cores = Double(min(Processors.count, 16))
        let speed = usesGPU ? 60 : pow(cores, 0.7)
        let scale = Self.operations(of: base.shape) / Self.operations(of: LocalWhisper.all[0].shape) / speed
        let passes = settings.maxSteps.map { $0 * Self.clipsPerStep } ?? settings.epochs * trainClips
        let clips = trainClips + testClips
        exportSeconds = 1 + 0.03 * Double(clips)
        trainingSeconds = Self.secondsToLoad + Double(passes) * Self.secondsToLearn * scale
        testingSeconds = 2 * (Self.secondsToLoad + Double(testClips) * Self.secondsToTranscribe * scale)
        let features = clips * base.shape.melBins * Self.bytesPerClipAndMelBin
        diskBytes = features + Self.copiesOfWeights * base.megabytes * 1_000_000 + Self.reservedBytes
    }

    /// The multiplications for one of the encoder's 1,500 positions: by the weights, and for attention.
    private static func operations(of shape: LocalWhisper.Shape) -> Double {
        let width = Double(shape.width)
        return Double(shape.layers) * width * (12 * width + 2 * 1500)
    }
}
