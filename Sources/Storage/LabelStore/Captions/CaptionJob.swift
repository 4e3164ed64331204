package import QuorumCore
package import ServiceRecords

/// What the uploader of a file chooses for its captions.
package struct CaptionChoices: Sendable {
    let model: String
    /// The audio track, counted from 0, or nil for the one with speech.
    let track: Int?
    let keepsRecording: Bool
    let sendsAllChunks: Bool

    package init(model: String, track: Int?, keepsRecording: Bool, sendsAllChunks: Bool) {
        self.model = model
        self.track = track
        self.keepsRecording = keepsRecording
        self.sendsAllChunks = sendsAllChunks
    }
}

/// A file that was uploaded only to get its captions.
package struct CaptionJob: Sendable {
    package let job: Job
    package let filename: String
    /// The upload's hash, for as long as the upload is stored: until the job ends, unless the recording is kept.
    package let sha256: String?
    /// The upload's hash, even after the upload is deleted. The oldest captions have none.
    package let contentSHA256: String?
    package let bytes: Int64
    /// Whether the recording stays with its captions. It is false once the recording has been deleted.
    package let keepsRecording: Bool
    /// The audio track, counted from 0: the uploader's choice, and once the job is done, the one that was transcribed.
    package let track: Int?
    /// Whether the model also gets the chunks in which no speech was found.
    package let sendsAllChunks: Bool
    package let model: String
    /// What its uploader has stated.
    package let details: SourceDetails
    /// What the model heard, if that is another language.
    package let detectedLanguage: String?
    package let cueCount: Int?
    /// Empty for a file with a single track.
    package let tracks: [AudioTrack]
    package let places: [PlaceToCheck]
    /// What the decoder and the model's command warned of.
    package let warnings: [Message]
}

extension CaptionJob: RowRecord {
    /// Columns of `caption_file f` and `job j`.
    static let columns: ColumnList = """
        \(Job.columns), f.filename, f.sha256, f.content_sha256, f.bytes, f.keeps_recording, f.track, f.all_chunks,
        f.model, f.group_name, f.language, f.licence, f.consent, f.detected_language, f.cue_count, f.tracks,
        f.places, f.warnings
        """
    static let tables = "caption_file f JOIN job j ON j.id = f.job"

    /// Selects the jobs of a project's captions from before their files' hashes were kept.
    static func unidentified(in project: String) -> String {
        "SELECT f.job FROM \(tables) WHERE j.project = \(project) AND f.content_sha256 IS NULL"
    }

    init(row: inout Row) throws(StoreError) {
        try self.init(
            job: row.next(), filename: row.next(), sha256: row.next(), contentSHA256: row.next(), bytes: row.next(),
            keepsRecording: row.next(), track: row.next(), sendsAllChunks: row.next(), model: row.next(),
            details: SourceDetails(group: row.next(), language: row.next(), licence: row.next(), consent: row.next()),
            detectedLanguage: row.next(), cueCount: row.next(),
            tracks: (row.next() as String?).flatMap([AudioTrack].init(storedForCaptions:)) ?? [],
            places: (row.next() as String?).flatMap([PlaceToCheck].init(storedForCaptions:)) ?? [],
            warnings: ((row.next() as String?) ?? "").split(separator: "\n").map { Message(stored: String($0)) })
    }
}
