import QuorumCore
package import ServiceRecords

/// Builds storage keys. `DeclaredFile` in `LabelStore` has the rules for each kind of file.
package enum MediaKey {
    /// The marker that records which deployment owns the files.
    package static let owner = "owner.json"

    /// The revocation log, which is replayed on a restored database.
    package static let revocations = "revocations/"
    /// Marks the revocation log as present even if it has no entries.
    package static let revocationsReadme = revocations + "README.txt"
    package static func revocation(_ key: String) -> String { revocations + key }

    package static let blobs = "blobs/"
    package static let media = "media/"
    package static let reports = "reports/"
    package static let exports = "exports/"
    package static let models = "models/"

    /// An upload, by its SHA-256.
    package static func blob(_ sha256: String) -> String { "\(blobs)\(sha256.prefix(2))/\(sha256)" }
    /// The SHA-256 in an upload's key; nil for other keys.
    package static func sha256(ofBlob key: String) -> String? {
        let sha256 = key.split(separator: "/").last.map(String.init) ?? ""
        return sha256.utf8.count == 64 && key == blob(sha256) ? sha256 : nil
    }
    /// Whether a key is an ownership marker, at the top level or nested.
    package static func isOwnershipMarker(_ key: String) -> Bool { key == owner || key.hasSuffix("/\(owner)") }

    /// A chunk's recording or waveform, given the key stored in the database.
    package static func chunk(_ key: String) -> String { media + key }
    /// A new folder for chunks that no job writes. It is named like an attempt's, `JOB-ATTEMPT`, so that backups and
    /// sweeps cover it. No job has ID 0.
    package static func newChunkFolder(of source: SourceID) -> String {
        "\(source)/0-\(UInt64.random(in: 0...UInt64.max))"
    }
    /// The folder of the model that the current attempt at a training job stores.
    package static func model(of job: Job) -> String { "\(models)\(job.id)/\(job.attempt)" }
    /// The report of a dataset version.
    package static func report(_ digest: String) -> String { reports + digest }
    /// The prefix of all exports of a version.
    package static func exports(_ digest: String) -> String { exports + digest }
    /// The prefix of one export of a version.
    package static func export(_ digest: String, format: String) -> String { "\(exports(digest))/\(format)" }
}
