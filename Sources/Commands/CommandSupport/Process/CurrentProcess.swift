import Foundation
import QuorumCore

/// Facts about the running process.
package enum CurrentProcess {
    package static var path: String {
        (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? CommandLine.arguments[0]
    }

    /// The original name of the input file, if a server started this process as a job.
    package static var filename: String? { ProcessInfo.processInfo.environment[ChildEnvironment.filename] }
}
