extension Schema {
    /// Records the SHA-256 of each new chunk's audio file.
    static func v68ChunkHashes(_ dialect: Dialect) -> [String] { ["ALTER TABLE chunk ADD COLUMN media_sha256 TEXT"] }
}
