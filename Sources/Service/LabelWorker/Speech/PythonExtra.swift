import DatasetReader
import ModelClient
import ModelRuntime
package import QuorumCore

/// An optional set of dependencies of the Python package.
package enum PythonExtra: String, Sendable {
    case models, training

    private var packages: [String] {
        LocalWhisper.packages + (self == .training ? ["accelerate", "datasets", "quorum_data"] : [])
    }

    package static func absence(installedBy command: String) -> Message {
        "The server needs more packages for this; install them there with: \(command)"
    }

    /// The command that installs it, or nil if this machine has it.
    ///
    /// - Throws: `DatasetError` if the chosen Python does not run.
    package func installCommand() async throws -> String? {
        guard try await PythonModel.interpreter(with: packages) == nil else { return nil }
        return try PythonInterpreters.installCommand(extra: rawValue)
    }

    /// - Throws: `CommandFailure` unless this machine has it.
    func interpreter() async throws -> String {
        do {
            if let path = try await PythonModel.interpreter(with: packages) { return path }
            throw CommandFailure.permanent(
                Self.absence(installedBy: try PythonInterpreters.installCommand(extra: rawValue)))
        } catch let error as DatasetError {
            throw CommandFailure.permanent(error.explanation)
        }
    }
}
