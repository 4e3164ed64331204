import ArgumentParser
import DataMeasures
import QuorumCore

/// Options that say what cleaning may change.
struct CleaningOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A split that cleaning must not change, such as a benchmark's test set. Duplicates are "
                + "removed from the other splits instead. May be repeated.", valueName: "split"))
    var keep: [String] = []

    @Option(
        help: ArgumentHelp(
            "Also drop the rows that these checks flag: a comma-separated list of checks, families such as rules, or "
                + "names of rules. Only on one machine.", valueName: "list"))
    var drop: [String] = []

    @Flag(help: "Clean a single split without dividing it into train, validation and test.")
    var noSplit = false

    @Option(
        help: ArgumentHelp(
            "The relative sizes of train, validation and test, or of train and test, into which a single split is "
                + "divided (default: 8:1:1).", valueName: "a:b:c"))
    var ratios: String?

    @Option(
        help: ArgumentHelp("Another seed gives another division of a single split (default: 0).", valueName: "number"))
    var seed: UInt64?

    @Flag(help: "Also keep paraphrases and similar images in one split. Only on one machine.")
    var joinSimilar = false

    @Option(
        help: ArgumentHelp(
            "The share of its distinct rows that a split may lose before cleaning stops (default: 0.5).",
            valueName: "share"))
    var maxLoss: Double?

    /// - Parameter request: The options that ask for cleaning, if none of them is given.
    func options(unrequested request: String?) throws -> CleanOptions {
        let given = [
            ("--keep", !keep.isEmpty), ("--no-split", noSplit), ("--join-similar", joinSimilar),
            ("--max-loss", maxLoss != nil), ("--drop", !drop.isEmpty), ("--ratios", ratios != nil),
            ("--seed", seed != nil),
        ].first(where: \.1)
        if let request, let option = given?.0 {
            throw CommandFailure("usage", "\(option) requires \(request), or omit \(option)")
        }
        var options = CleanOptions(keptSplits: keep, divides: !noSplit)
        options.dropped = drop
        options.ratios = ratios?.split { ":,".contains($0) }.map { Double($0) ?? .nan }
        options.seed = seed
        guard let maxLoss else { return options }
        guard (0...1).contains(maxLoss) else {
            throw CommandFailure("usage", "--max-loss: \(maxLoss) is not a share; give a number from 0 to 1")
        }
        options.maxLoss = maxLoss
        return options
    }
}
