package import ArgumentParser
import QuorumCore

/// The `--threads` option of the export commands.
package struct ThreadOptions: ParsableArguments {
    private static let maxThreads = 1024

    @Option(help: ArgumentHelp("Worker threads; one per processor by default.", valueName: "n"))
    package var threads: Int?

    package init() {}

    package var count: Int { threads ?? Processors.count }

    package func validate() throws {
        guard let threads, !(1...Self.maxThreads).contains(threads) else { return }
        throw ValidationError("--threads: give a number from 1 to \(Self.maxThreads), not \(threads)")
    }
}
