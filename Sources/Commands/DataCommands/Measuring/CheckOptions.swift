import ArgumentParser
import AudioMeasures
import DataMeasures
import Foundation
import QuorumCore

/// Options that select and configure the checks.
struct CheckOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A comma-separated list of checks, or families such as leakage, to run; or none.", valueName: "list"))
    var checks: String?

    @OptionGroup
    var configured: CheckSettingOptions

    @Option(
        help: ArgumentHelp("The number of example rows or pairs to show per finding (default: 10).", valueName: "n"))
    var examples: Int?

    /// - Parameters:
    ///   - memory: The memory limit in bytes, if any.
    ///   - file: The settings for whatever the options leave open.
    func settings(memory: Int?, file: SettingsFile?, audio: (any AudioReading)? = nil) throws -> MeasureSettings {
        let settings = try configured.settings(
            checks: try Self.selected(checks ?? file?.checks), examples: examples, memory: memory, file: file,
            audio: audio)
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
