internal import QuorumCore

/// The length limits for splitting text into passages, in UTF-8 bytes.
public struct PassageSettings: Sendable, Hashable {
    /// A passage ends at the first sentence boundary at or after this length.
    public let target: Int
    /// A longer passage is split between words.
    public let maximum: Int

    public static let `default` = PassageSettings(uncheckedTarget: 400, maximum: 1200)

    private init(uncheckedTarget target: Int, maximum: Int) {
        self.target = target
        self.maximum = maximum
    }

    public init(target: Int, maximum: Int) throws(ChunkingError) {
        guard target >= 1, maximum >= max(target, 16) else {
            throw ChunkingError(
                .invalidSettings, path: "passages",
                "the target of \(target) and the maximum of \(maximum) bytes are invalid",
                remedy: "use a target of at least 1, and a maximum of at least 16 and at least the target")
        }
        self.init(uncheckedTarget: target, maximum: maximum)
    }
}
