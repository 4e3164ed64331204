import ArgumentParser
import DataMeasures
import DurableFiles
import MapReduce

/// `quorum mapreduce merge`: ends a round.
struct MapReduceMergeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "merge", abstract: "Merge the summaries of a round's tasks, and write the next plan.")

    @Argument(help: ArgumentHelp("Files or folders with the round's records.", valueName: "records"))
    var records: [String]

    @Option(help: ArgumentHelp("The plan of the round.", valueName: "file"))
    var plan: String

    @Option(help: ArgumentHelp("The file to write to, which may be the plan.", valueName: "file"))
    var out: String

    @Flag(help: "Merge the summaries of some tasks into one summary record, instead of writing a plan.")
    var partial = false

    @Flag(help: "Print errors as JSON too.")
    var json = false

    func run() throws {
        try MapReduceCommand.reportingFailure(json: json) {
            try MapReduceCommand.checkOutput(out, option: "--out")
            let plan = try Plan(readingFrom: plan)
            let job = try MeasureJob(plan)
            if partial {
                try AtomicFile.write(to: out) { try job.rounds().mergePartially(records, of: plan, write: $0) }
            } else {
                try AtomicFile.write(try job.merge(records, of: plan), to: out)
            }
        }
    }
}
