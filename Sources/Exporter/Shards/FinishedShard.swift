/// What the rest of an export needs from a shard once it is written.
struct FinishedShard: Sendable, Codable {
    let main: Manifest.File
    /// The shard's other files, except per-example ones.
    let companions: [Manifest.File]
    /// The shard's part of the `ChecksumList`, if it has per-example files.
    let checksumList: Manifest.File?
    /// Each `PendingRecord.recordingHash`, so that a resumed export finds duplicates without reading again.
    ///
    /// Only the journal keeps them for the shards of the current run.
    var recordingHashes: [UInt64]
}
