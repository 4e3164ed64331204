extension Schema {
    /// Which of a file's audio streams is cut, if its uploader chose one.
    static func v80AudioStream(_ dialect: Dialect) -> [String] {
        ["source", "upload"].map {
            "ALTER TABLE \($0) ADD COLUMN audio_stream \(dialect.integer) CHECK (audio_stream >= 0)"
        }
    }
}
