/// Why a chunk ends where it does.
public enum CutKind: String, Sendable, Codable {
    /// The chunk ends at a pause.
    case pause
    /// There was no pause before the maximum length.
    case forced
    /// The source ends here.
    case end
}
