import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A recording or video that was uploaded to get its captions.
struct CaptionFileJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "CaptionFile"

    struct Tasks: Codable, Sendable {
        /// The number of the file's tasks.
        let all: Int
        /// The number of those that are settled or discarded.
        let settled: Int
    }

    /// The ID of its job.
    let id: JobID
    /// Its state and progress.
    let job: JobJSON
    /// The name that it was uploaded under.
    let filename: String
    /// The name of its captions as SRT.
    let name: String
    /// The model that writes them.
    let model: String
    /// The language that was stated, or null.
    @Nullable var language: String?
    /// The speaker that was stated, or null.
    @Nullable var group: String?
    /// The licence that was stated, or null.
    @Nullable var licence: String?
    /// The basis of consent that was stated, or null.
    @Nullable var consent: String?
    /// The language that the model heard, if that is not the one that it wrote.
    @Nullable var detectedLanguage: String?
    /// The number of cues, once the job is done.
    @Nullable var cues: Int?
    /// What the decoder and the model warned of, such as damaged parts, several tracks or another language.
    let warnings: [Message]
    /// Where the model's words do not fit the speech, in order of time.
    let places: [PlaceToCheckJSON]
    /// The audio track that was transcribed, counted from 0. Until the job is done, the one that was chosen, or null.
    @Nullable var track: Int?
    /// The file's audio tracks, once the job is done. Empty for a file with a single track.
    let tracks: [AudioTrackJSON]
    /// Whether the recording stays on the server with its captions. False once the recording has been deleted.
    let keepsRecording: Bool
    /// Whether the model also gets the chunks in which no speech was found.
    let allChunks: Bool
    /// The source that the file has become, so that its captions can be corrected, or null.
    @Nullable var source: SourceID?
    /// How far the correction is. null until that source is ready.
    @Nullable var tasks: Tasks?
    /// Whether the project has corrected tasks of the same recording, which these captions lack until they become tasks.
    let lacksCorrections: Bool

    init(_ file: CaptionJob, job: JobJSON, name: String, tasks: CaptionTasks?, lacksCorrections: Bool) {
        id = file.job.id
        self.job = job
        filename = file.filename
        self.name = name
        model = file.model
        language = file.details.language
        group = file.details.group
        licence = file.details.licence
        consent = file.details.consent
        detectedLanguage = file.detectedLanguage
        cues = file.cueCount
        warnings = file.warnings
        places = file.places.map(PlaceToCheckJSON.init)
        track = file.track
        tracks = file.tracks.map(AudioTrackJSON.init)
        keepsRecording = file.keepsRecording
        allChunks = file.sendsAllChunks
        source = tasks?.source
        self.tasks = tasks.flatMap { $0.state == .ready ? Tasks(all: $0.all, settled: $0.settled) : nil }
        self.lacksCorrections = lacksCorrections
    }
}
