import ArgumentParser
import CommandSupport
import DataMeasures
import QuorumCore

/// `quorum mapreduce`: `quorum measure` as tasks for an engine such as Spark.
struct MapReduceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mapreduce",
        abstract: "Check a large dataset in parts, with Spark, Ray, Dask, Beam or a shell loop.",
        discussion: """
            'start' writes a plan, whose first line says in JSON how many tasks the round has. Run each with 'task', \
            and 'merge' their records into the next plan, until its step is "done". 'report' then writes the same \
            report as quorum measure.
            """,
        subcommands: [
            MapReduceStartCommand.self, MapReduceTaskCommand.self, MapReduceMergeCommand.self,
            MapReduceReportCommand.self,
        ])

    /// Runs a subcommand's work, and ends the command if that fails.
    static func reportingFailure(json: Bool, _ body: () throws -> Void) throws {
        do {
            try body()
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }

    /// Checks that writing to a path replaces nothing but a plan or records, because any other file could be data.
    static func checkOutput(_ path: String, option: String) throws {
        guard !ReportFile.mayReplace(path, signatures: [#","channels":["#, #""schema":"quorum.record/"#]) else {
            return
        }
        throw CommandFailure(
            "occupied",
            "\(option): \(path) already exists and is neither a plan nor records; choose another file, or remove it",
            path: path)
    }
}
