/// The medium of a source, detected from its content.
public enum MediaKind: String, Sendable, Codable {
    case audio, text
}
