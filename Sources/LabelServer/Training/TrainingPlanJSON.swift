import LabelServices

/// Whether a project can train a speech model now, and what that would take.
struct TrainingPlanJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "TrainingPlan"

    enum Obstacle: String, Codable, Sendable, CaseIterable {
        case turnedOff = "turned_off"
        case notSpeech = "not_speech"
        case tooLittle = "too_little"
        case notInstalled = "not_installed"
    }

    /// Why training cannot start, or null.
    @Nullable var obstacle: Obstacle?
    /// The command that the server's operator must run first, or null if nothing is missing.
    @Nullable var installCommand: String?
    /// The model to start from.
    let baseModel: String
    /// The number of labeled clips of up to 30 seconds. The project's test split, or else about a fifth, is held out.
    let clips: Int
    /// Their total length.
    let seconds: Double
    /// The number of clips that training needs.
    let minClips: Int
    /// How long it would take on the server's machine, if that is otherwise idle.
    let estimatedSeconds: Int
    /// Whether that machine has a GPU.
    let usesGpu: Bool
}
