package import QuorumCore

/// What a caption job has made of its file.
package struct CaptionResult: Sendable {
    /// The JSON of the cues within the default limits. They are stored, so that their download keeps its bytes.
    let cues: String
    let cueCount: Int
    let transcript: CaptionTranscript
    /// What the model heard, if that is not the stated language.
    let detectedLanguage: String?
    /// The audio track that was transcribed.
    let track: Int?
    /// Empty for a file with a single track.
    let tracks: [AudioTrack]
    let warnings: [Message]

    package init(
        cues: String, cueCount: Int, transcript: CaptionTranscript, detectedLanguage: String?, track: Int?,
        tracks: [AudioTrack], warnings: [Message]
    ) {
        self.cues = cues
        self.cueCount = cueCount
        self.transcript = transcript
        self.detectedLanguage = detectedLanguage
        self.track = track
        self.tracks = tracks
        self.warnings = warnings
    }
}
