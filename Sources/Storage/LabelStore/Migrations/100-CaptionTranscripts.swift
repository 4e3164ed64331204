extension Schema {
    /// Adds what an uploader chooses for captions, and what their job finds besides the cues. Lets a project's model get
    /// the chunks without speech.
    ///
    /// Earlier captions have no `transcript`, so their cues stand in for it.
    static func v100CaptionTranscripts(_ dialect: Dialect) -> [String] {
        [
            "keeps_recording \(dialect.integer) NOT NULL DEFAULT 0", "track \(dialect.integer) CHECK (track >= 0)",
            "all_chunks \(dialect.integer) NOT NULL DEFAULT 0", "tracks TEXT", "transcript TEXT", "places TEXT",
            "warnings TEXT",
        ].map { "ALTER TABLE caption_file ADD COLUMN \($0)" }
            + ["ALTER TABLE model ADD COLUMN all_chunks \(dialect.integer) NOT NULL DEFAULT 0"]
    }
}
