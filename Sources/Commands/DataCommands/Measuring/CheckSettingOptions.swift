import ArgumentParser
import AudioMeasures
import DataMeasures
import PictureDecoder
import QuorumCore

/// Options that configure the checks, for a report and for cleaning alike.
struct CheckSettingOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A YAML file that overrides the thresholds at which checks warn or fail.",
            valueName: "file"))
    var thresholds: String?

    @Option(
        help: ArgumentHelp(
            "Identity terms for the co-occurrence analysis, one per line (default: an English list).",
            valueName: "file"))
    var terms: String?

    @Option(
        help: ArgumentHelp(
            "Additional unsafe words and phrases, one 'category: term' per line.", valueName: "file"))
    var lexicon: String?

    @Flag(help: "Search all rows, even where that takes over a minute.")
    var thorough = false

    @Option(help: ArgumentHelp("Threads to use; all processors by default.", valueName: "n"))
    var threads: Int?

    /// The files that these options name.
    var files: [String] { [terms, lexicon, thresholds].compactMap(\.self) }

    /// - Parameters:
    ///   - checks: The ids of the checks to run, or nil for all.
    ///   - memory: The memory limit in bytes, if any.
    ///   - file: The settings for whatever the options leave open.
    func settings(
        checks: Set<String>?, examples: Int? = nil, memory: Int?, file: SettingsFile?, audio: (any AudioReading)?
    ) throws -> MeasureSettings {
        if let threads, threads < 1 {
            throw CommandFailure("usage", "--threads: \(threads) is too few; give 1 or more")
        }
        if let threads, threads > 1024 {
            throw CommandFailure("usage", "--threads: \(threads) is too many; give 1024 or fewer")
        }
        let examples = examples ?? file?.examples ?? 10
        guard examples >= 0 else { throw CommandFailure("usage", "--examples: \(examples) is too few; give 0 or more") }
        let overrides = try thresholds.map { try ThresholdFile.read($0) } ?? [:]
        var settings = MeasureSettings(
            checks: checks, threads: threads ?? Processors.count, memory: memory, exampleLimit: examples,
            thresholds: overrides.merging(file?.thresholds ?? [:]) { own, _ in own },
            identityTerms: try (terms ?? file?.terms).map { try WordLists.terms($0) },
            lexicon: try (lexicon ?? file?.lexicon).map { try WordLists.lexicon($0) } ?? [:],
            audio: audio ?? AudioFileReader())
        settings.isThorough = thorough || file?.isThorough == true
        settings.declared = file?.declarations
        settings.pictures = FFmpegPictureReader()
        return settings
    }
}
