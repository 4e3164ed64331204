import ArgumentParser
import AudioChunker

/// Options for voice activity detection in `quorum chunk`.
struct SpeechOptions: ParsableArguments {
    enum Detector: String, ExpressibleByArgument, CaseIterable {
        case energy, silero
    }

    @Option(
        help: ArgumentHelp(
            "The voice activity detector: energy (signal level only) or silero (level and the Silero model; "
                + "the default if its weights are installed)."
        ))
    var detector: Detector?

    @Option(
        help: ArgumentHelp(
            "Silero's weights (default: QUORUM_SILERO, share/quorum beside the program, /usr/local/share/quorum).",
            valueName: "file"))
    var vadWeights: String?

    @Flag(help: "Also write speech.csv, with the probability of speech every 32 ms.")
    var probabilities = false

    func validate() throws {
        guard detector == .energy else { return }
        if vadWeights != nil { throw ValidationError("--vad-weights requires --detector silero.") }
        if probabilities { throw ValidationError("--probabilities requires --detector silero.") }
    }

    func makeDetector() throws(ChunkingError) -> SpeechDetector {
        if detector == .energy { return .energy() }
        if let vadWeights { return .silero(try SpeechModel(path: vadWeights)) }
        return try .installed(isRequired: detector == .silero || probabilities)
    }
}
