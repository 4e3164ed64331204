import DatasetReader
import Foundation
import QuorumCore

/// Finds the Python that runs models.
package enum PythonInterpreters {
    /// Variables with the credentials of the database, the storage, the trace collector and other models.
    private static let withheldPrefixes = ["QUORUM_", "AWS_", "PG", "OTEL_"]

    /// The variables that a model's process gets.
    package static var environment: [String: String] {
        var variables = ProcessInfo.processInfo.environment.filter {
            !withheldPrefixes.contains(where: $0.key.hasPrefix)
        }
        if let checkout {
            let paths = [variables["PYTHONPATH"] ?? "", checkout + "/clients/python"]
            variables["PYTHONPATH"] = paths.filter { !$0.isEmpty }.joined(separator: ":")
        }
        return variables
    }

    /// The repository, if this program runs where it was built.
    private static var checkout: String? {
        // The link is only read, because a new build may have replaced its target.
        let program = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? ""
        return program.firstMatch(of: /^(.*)\/\.build\/(?!.*\/_native\/)/).map { String($0.1) }
    }

    /// The command that installs an extra of the Python package.
    ///
    /// Where pip cannot do that, as in the container image, `QUORUM_INSTALL_COMMAND` has the command, with `{extra}`.
    package static func installCommand(extra: String) throws -> String {
        if let command = ProcessInfo.processInfo.environment["QUORUM_INSTALL_COMMAND"], !command.isEmpty {
            return command.replacing("{extra}", with: extra)
        }
        return ShellWord.quoted(try candidates().first ?? "python3") + " -m pip install 'quorum-data[\(extra)]'"
    }

    /// `QUORUM_PYTHON`, which the wheel sets to its own. Otherwise `python3` on the PATH, and that of the checkout.
    static func candidates() throws -> [String] {
        if let chosen = ProcessInfo.processInfo.environment["QUORUM_PYTHON"], !chosen.isEmpty {
            guard let path = executable(chosen) else {
                throw DatasetError("usage", "QUORUM_PYTHON", "\(chosen) is not a program; correct or unset it")
            }
            return [path]
        }
        return ["python3", checkout.map { $0 + "/.venv/bin/python" }].compactMap { $0.flatMap(executable) }
    }

    private static func executable(_ name: String) -> String? {
        let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
        let paths = name.contains("/") ? [name] : folders.map { "\($0)/\(name)" }
        return paths.first { FileManager.default.isExecutableFile(atPath: $0) }
    }
}
