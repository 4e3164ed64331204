import ArgumentParser
import CSystemCalls
import DataMeasures
import DurableFiles
import MapReduce

/// `quorum mapreduce task`: runs one task of a round.
struct MapReduceTaskCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "task", abstract: "Run one task of the plan's round, and write its records.")

    /// Each operation of a task frees and allocates buffers of the size of its part. Reusing them avoids page faults.
    private static let retainedFreeBytes: Int32 = 256 << 20

    @Option(help: ArgumentHelp("The plan of the round.", valueName: "file"))
    var plan: String

    @Option(help: ArgumentHelp("The task to run, counting from 0.", valueName: "n"))
    var number: Int

    @Option(help: ArgumentHelp("The part that a map task reads, if the job started with --parts.", valueName: "file"))
    var input: String?

    @Option(
        help: ArgumentHelp(
            "A file or folder with records of earlier rounds, for a reduce task. May be repeated.", valueName: "path"))
    var records: [String] = []

    @Option(help: ArgumentHelp("The file to write the records to; - for standard output.", valueName: "file"))
    var out: String

    @Option(help: ArgumentHelp("Threads to use.", valueName: "n"))
    var threads = 1

    @Flag(help: "Print errors as JSON too.")
    var json = false

    func validate() throws {
        guard 1...1024 ~= threads else { throw ValidationError("--threads: give 1 to 1024") }
    }

    func run() throws {
        keep_free_memory(Self.retainedFreeBytes)
        try MapReduceCommand.reportingFailure(json: json) {
            try MapReduceCommand.checkOutput(out, option: "--out")
            let plan = try Plan(readingFrom: plan)
            let rounds = try MeasureJob(plan).rounds(input: input, threads: threads)
            try AtomicFile.write(to: out) { try rounds.runTask(number, of: plan, records: records, write: $0) }
        }
    }
}
