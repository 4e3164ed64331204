/// The version of Quorum itself, as opposed to a version of a dataset.
public enum QuorumVersion {
    /// A semantic version. The Python package's build reads it from this line.
    public static let current = "1.3.0"

    /// The `User-Agent` header of outgoing requests.
    package static let userAgent = "Quorum/\(current)"
}
