import Foundation

/// Runs `quorum serve` as a child process.
final class ServeProcess {
    private let process = Process()
    private let output = Pipe()
    private let errors = Pipe()

    init(data: String, port: Int = 0, more: [String] = []) throws {
        process.executableURL = URL(fileURLWithPath: TestServer.executable)
        process.arguments = ["serve", "--data", data, "--port", "\(port)"] + more
        process.standardOutput = output
        process.standardError = errors
        try process.run()
    }

    /// Waits for the server to print its URL, and returns the port.
    func port() throws -> Int {
        var text = ""
        while !text.contains("\n") {
            let part = output.fileHandleForReading.availableData
            if part.isEmpty { break }
            text += String(decoding: part, as: UTF8.self)
        }
        printed = text
        let digits = text.split(separator: "\n").first?.split(separator: ":").last?.filter(\.isNumber) ?? ""
        return Int(digits) ?? 0
    }

    /// The output that `port()` has read.
    private(set) var printed = ""

    /// Waits for the process to exit. Returns its exit code and standard error.
    func end(signal: Int32? = nil) -> (code: Int32, errors: String) {
        if let signal { kill(process.processIdentifier, signal) }
        process.waitUntilExit()
        return (
            process.terminationStatus,
            String(decoding: errors.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        )
    }
}
