import DurableFiles

extension SpeechModel {
    static let fileName = "silero_vad_16k_sequence.onnx"

    /// Returns the path of the weights, or nil if they are not installed.
    ///
    /// `QUORUM_SILERO` takes priority, even if that file does not exist.
    static func installedPath(environment: [String: String], program: String?) -> String? {
        if let named = environment["QUORUM_SILERO"], !named.isEmpty { return named }
        return InstalledFile.path(of: fileName, program: program)
    }
}
