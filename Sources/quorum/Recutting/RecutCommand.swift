import ArgumentParser
import AudioChunker
import Foundation
import LabelWorker

/// The server runs this to move a cut, so that it does not decode media itself.
struct RecutCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recut", abstract: "Write adjacent chunks again as two chunks of other lengths.",
        shouldDisplay: false)

    @Argument(help: "The chunks' FLAC files, in time order.") var inputs: [String]
    @Option(help: "The number of samples in the first new chunk.") var first: Int
    @Option(help: "The number of samples in the second new chunk.") var second: Int
    @Option(help: "The folder to create.") var out: String
    @Option(help: "The memory limit in bytes.") var limitMemory: UInt64?
    @Option(name: .customLong("limit-cpu"), help: "The CPU time limit in seconds.") var limitCPU: UInt64?

    func run() throws {
        _ = ResourceLimits.forbidNetwork()
        try ResourceLimits(memory: limitMemory, processorSeconds: limitCPU).apply()
        try FileManager.default.createDirectory(atPath: out, withIntermediateDirectories: false)
        let splicer = try ChunkSplicer(inputs)
        guard first > 0, second > 0, splicer.length - first == second else {
            throw ValidationError("The chunks have \(splicer.length) samples, not \(first) and \(second).")
        }
        let levels = try zip([first, second], RecutOutput.stems).map { count, stem in
            let (peak, rms) = try splicer.write(count, to: "\(out)/\(stem)")
            return RecutOutput.Levels(peakDBFS: peak, rmsDBFS: rms)
        }
        FileHandle.standardOutput.write(try JSONEncoder().encode(levels))
    }
}
