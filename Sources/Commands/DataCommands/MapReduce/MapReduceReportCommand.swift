import ArgumentParser
import DataMeasures
import Foundation
import MapReduce
import QuorumCore

/// `quorum mapreduce report`: writes the report of a finished job.
struct MapReduceReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report", abstract: "Write the report of a job that is done, and exit as quorum measure does.")

    @Option(help: ArgumentHelp("The last plan of the job.", valueName: "file"))
    var plan: String

    @Option(
        help: ArgumentHelp(
            "Skip the rounds, and measure these parts in this process. Repeat it for each split of each subset, in order.",
            valueName: "file"))
    var input: [String] = []

    @OptionGroup
    var output: ReportOptions

    func run() throws {
        try MapReduceCommand.reportingFailure(json: output.printsJSON) {
            let isSilent = try ReportOptions.check(output.files) || output.quiet
            let plan = try Plan(readingFrom: plan)
            let job = try MeasureJob(plan)
            var output = output
            output.fill(failOn: job.failOn, compare: job.compare)
            let gate = try output.gate()
            func finish(_ report: some GatedReport) throws {
                var report = report
                let update = try output.write(&report, gate: gate)
                if !isSilent { output.printSummary(report, update: update) }
                try output.enforceGate(report, gate)
            }
            let threads = Processors.count
            if let whole = try job.collectionJob() {
                try checkInputs(expected: whole.directInputCount)
                try finish(try input.isEmpty ? whole.report(plan) : whole.report(on: input, threads: threads))
            } else {
                try checkInputs(expected: job.directInputCount)
                try finish(try input.isEmpty ? job.report(plan) : job.report(on: input, threads: threads))
            }
        }
    }

    private func checkInputs(expected: Int?) throws {
        guard input.isEmpty || input.count == expected else {
            throw CommandFailure(
                "usage", "--input: start the job without --clean and with one part for each split, and pass every part")
        }
    }
}
