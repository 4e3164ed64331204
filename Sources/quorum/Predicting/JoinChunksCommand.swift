import ArgumentParser
import AudioChunker
import Foundation
import ModelClient

/// The server runs this to prepare audio for a model, so that it does not decode media itself.
struct JoinChunksCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join-chunks", abstract: "Write adjacent chunks as one 16 kHz WAV file.", shouldDisplay: false)

    @Argument(help: "The chunks' FLAC files, in time order.") var inputs: [String]
    @Option(help: "The file to write.") var out: String
    @Option(help: "The memory limit in bytes.") var limitMemory: UInt64?
    @Option(name: .customLong("limit-cpu"), help: "The CPU time limit in seconds.") var limitCPU: UInt64?

    func run() throws {
        _ = ResourceLimits.forbidNetwork()
        try ResourceLimits(memory: limitMemory, processorSeconds: limitCPU).apply()
        try Data(AudioWindow.wav(joining: inputs)).write(to: URL(filePath: out))
    }
}
