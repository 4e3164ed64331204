package import Foundation
import Synchronization

/// A child process that exchanges lines through pipes. Its input ends when this object or this process does, however
/// that happens. Cancelling a task that waits for it kills it.
package final class LineProcess: Sendable {
    private let process = Process()
    private let input = Pipe()
    private let output = Pipe()
    /// What has been read beyond the last line.
    private let unread = Mutex(Data())

    package init(_ executable: String, arguments: [String], environment: [String: String]) throws {
        // Another child must not keep the input open.
        _ = fcntl(input.fileHandleForWriting.fileDescriptor, F_SETFD, FD_CLOEXEC)
        process.executableURL = URL(filePath: executable)
        process.arguments = arguments
        process.environment = environment
        process.standardInput = input
        process.standardOutput = output
        try process.run()
    }

    deinit {
        try? input.fileHandleForWriting.close()
        try? output.fileHandleForReading.close()
    }

    /// If the child has ended, `nextLine` says so.
    package func send(_ line: Data) async {
        await onOwnThread {
            // Writing to a dead child would end this process. A blocked signal is discarded with its thread.
            var signals = sigset_t()
            sigaddset(&signals, SIGPIPE)
            pthread_sigmask(SIG_BLOCK, &signals, nil)
            _ = try? self.input.fileHandleForWriting.write(contentsOf: line + [UInt8(ascii: "\n")])
        }
    }

    /// Nil if the child has ended.
    package func nextLine() async -> Data? {
        await onOwnThread { self.unread.withLock { self.readLine(after: &$0) } }
    }

    package var isRunning: Bool { process.isRunning }

    /// Ends the child's input, and waits until the child has ended.
    ///
    /// - Returns: The child's exit code, or the number of the signal that ended it.
    package func end() async -> (number: Int32, isSignal: Bool) {
        await onOwnThread {
            try? self.input.fileHandleForWriting.close()
            self.process.waitUntilExit()
            return (self.process.terminationStatus, self.process.terminationReason == .uncaughtSignal)
        }
    }

    private func readLine(after unread: inout Data) -> Data? {
        var line = Data()
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            if let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
                defer { unread = unread[(end + 1)...] }
                return line + unread[..<end]
            }
            line += unread
            let count = read(output.fileHandleForReading.fileDescriptor, &buffer, buffer.count)
            guard count > 0 || count < 0 && errno == EINTR else { return nil }
            unread = Data(buffer.prefix(max(0, count)))
        }
    }

    private func onOwnThread<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async -> Value {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                Thread.detachNewThread { continuation.resume(returning: body()) }
            }
        } onCancel: {
            if process.isRunning { kill(process.processIdentifier, SIGKILL) }
        }
    }
}
