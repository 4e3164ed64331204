import DatasetReader
import Foundation
import QuorumCore

/// Finds the Python that runs models.
enum PythonInterpreters {
    /// `QUORUM_PYTHON`, which the wheel sets to its own. Otherwise `python3` on the PATH, and that of the checkout.
    static func candidates() throws -> [String] {
        if let chosen = ProcessInfo.processInfo.environment["QUORUM_PYTHON"], !chosen.isEmpty {
            guard let path = executable(chosen) else {
                throw DatasetError("usage", "QUORUM_PYTHON", "\(chosen) is not a program; correct or unset it")
            }
            return [path]
        }
        let program = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().path
        let ofCheckout = program.ranges(of: "/.build/").last.map { "\(program[..<$0.lowerBound])/.venv/bin/python" }
        return ["python3", ofCheckout].compactMap { $0.flatMap(executable) }
    }

    private static func executable(_ name: String) -> String? {
        let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
        let paths = name.contains("/") ? [name] : folders.map { "\($0)/\(name)" }
        return paths.first { FileManager.default.isExecutableFile(atPath: $0) }
    }
}
