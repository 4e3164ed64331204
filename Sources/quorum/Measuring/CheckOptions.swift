import ArgumentParser
import AudioMeasures
import DataMeasures
import Foundation
import PictureDecoder
import QuorumCore

/// Options that select and configure the checks.
struct CheckOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A comma-separated list of checks, or families such as leakage, to run; or none.", valueName: "list"))
    var checks: String?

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

    @Option(
        help: ArgumentHelp("The number of example rows or pairs to show per finding (default: 10).", valueName: "n"))
    var examples: Int?

    @Option(help: ArgumentHelp("Threads to use; all processors by default.", valueName: "n"))
    var threads: Int?

    /// - Parameters:
    ///   - memory: The memory limit in bytes, if any.
    ///   - file: The settings for whatever the options leave open.
    func settings(memory: Int?, file: SettingsFile?, audio: (any AudioReading)? = nil) throws -> MeasureSettings {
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
            checks: try Self.selected(checks ?? file?.checks),
            threads: threads ?? Processors.count,
            memory: memory, exampleLimit: examples,
            thresholds: overrides.merging(file?.thresholds ?? [:]) { own, _ in own },
            identityTerms: try (terms ?? file?.terms).map { try WordLists.terms($0) },
            lexicon: try (lexicon ?? file?.lexicon).map { try WordLists.lexicon($0) } ?? [:],
            audio: audio ?? AudioFileReader())
        settings.isThorough = thorough || file?.isThorough == true
        settings.declared = file?.declarations
        settings.pictures = FFmpegPictureReader()
        // Rules may also stand under `subsets`.
        if let ids = settings.checks, !ids.isEmpty, ids.allSatisfy({ $0.hasPrefix("rules.") }),
            file?.description.hasOverrides != true, Measures.checkIDs(chosenBy: settings).isEmpty
        {
            throw CommandFailure(
                "usage",
                "\(option: .checks): there are no such rules; name a file that has them with \(option: .settings)")
        }
        return settings
    }

    private static func selected(_ checks: String?) throws -> Set<String>? {
        if checks == "none" { return [] }
        do {
            return try checks.map { try Measures.checkIDs(in: $0) }
        } catch let error as UnknownCheck {
            throw CommandFailure("usage", "--checks: \(error)")
        }
    }
}
