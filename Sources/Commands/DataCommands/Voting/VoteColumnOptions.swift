import ArgumentParser
import DataMeasures
import DatasetReader

/// Options that select the columns of a vote table when their names are not recognised.
struct VoteColumnOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The column that identifies the task.", valueName: "column"))
    var task: String?

    @Option(
        help: ArgumentHelp(
            "The column that identifies the worker, or a comma-separated list of per-worker answer columns.",
            valueName: "column"))
    var worker: String?

    @Option(help: ArgumentHelp("The answer column.", valueName: "column"))
    var label: String?

    @Option(help: ArgumentHelp("For rankings with a row per option: the column that names it.", valueName: "column"))
    var option: String?

    @Option(help: ArgumentHelp("The column with that option's rank. The lowest is the best.", valueName: "column"))
    var rank: String?

    @Flag(help: "Distinguish labels that differ only in case, surrounding whitespace, or as 1 and 1.0.")
    var exactLabels = false

    var ranks: RankColumns { RankColumns(option: option, rank: rank) }

    var names: VoteColumns.Names { VoteColumns.Names(task: task, worker: worker, label: label) }
}
