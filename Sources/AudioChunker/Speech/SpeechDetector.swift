import Foundation
import QuorumCore

/// A method of voice activity detection (VAD).
public enum SpeechDetector: Sendable {
    /// Uses band energy only. The note, if any, is added to each recording's warnings.
    case energy(note: String? = nil)
    /// Uses band energy to locate pauses, and the Silero model to distinguish speech from other sounds.
    case silero(SpeechModel)

    /// Returns the Silero detector if its weights are installed, and otherwise the energy detector with a warning.
    ///
    /// - Parameter isRequired: Whether to throw instead of falling back.
    public static func installed(isRequired: Bool = false) throws(ChunkingError) -> SpeechDetector {
        let path = SpeechModel.installedPath(
            environment: ProcessInfo.processInfo.environment, program: Bundle.main.executablePath)
        if let path { return .silero(try SpeechModel(path: path)) }
        guard !isRequired else {
            throw ChunkingError(
                .unreadable, path: SpeechModel.fileName, "the speech model is not installed",
                remedy: "run scripts/install-silero.sh, or name the file with \(option: .vadWeights)")
        }
        return .energy(
            note: "only the energy detector was used because no speech model is installed; "
                + "run scripts/install-silero.sh")
    }
}
