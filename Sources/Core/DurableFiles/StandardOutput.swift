internal import Foundation
internal import QuorumCore

/// Standard output as a destination, selected with the path `-`.
package enum StandardOutput {
    package static let name = "-"

    /// Whether one of the files goes to standard output, in which case nothing else may be printed there.
    ///
    /// - Throws: `CommandFailure` if more than one does.
    package static func isTaken(by files: [(option: String, path: String?)]) throws -> Bool {
        let options = files.filter { $0.path == name }.map(\.option)
        guard options.count < 2 else {
            throw CommandFailure(
                "usage",
                "\(options.joined(separator: " and ")): only one can go to standard output (-); use files for the rest")
        }
        return !options.isEmpty
    }

    package static func write(_ content: some Collection<UInt8>) throws {
        do {
            try FileHandle.standardOutput.write(contentsOf: Data(content))
        } catch {
            throw CommandFailure("unwritable", "cannot write to standard output: \(error.localizedDescription)")
        }
    }
}
