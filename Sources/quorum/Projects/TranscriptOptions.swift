import ArgumentParser
import Importer

/// The options of `quorum import` for timed transcripts.
struct TranscriptOptions: ParsableArguments {
    @Option(help: "Cut the recording into a task for each segment, or for each speaker's turn.")
    var cut: TranscriptCut?

    @Option(help: ArgumentHelp("The recording, if the transcript is not named after it.", valueName: "name"))
    var recording: String?

    @Option(
        help: ArgumentHelp(
            "Who wrote the transcript, or the answers of a table without annotators, for --as annotations.",
            valueName: "name"))
    var author: String?

    @Option(help: ArgumentHelp("A TextGrid or EAF tier, or an ASS style, to read; may be repeated.", valueName: "name"))
    var tier: [String] = []

    @Flag(help: "Accept a transcript that is a translation.")
    var translation = false

    // The job of an uploaded transcript or archive passes this.
    @Flag(help: .hidden)
    var forUpload = false

    var settings: TranscriptSettings {
        var settings = TranscriptSettings()
        settings.cut = cut
        settings.recording = recording
        settings.annotator = author
        settings.tiers = tier
        settings.takesTranslations = translation
        return settings
    }
}

extension TranscriptCut: ExpressibleByArgument {}
