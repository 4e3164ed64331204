import Foundation
import ModelRuntime

/// A child process that runs one job after another, so that what it has loaded serves them all.
///
/// Each job has its own arguments, output and exit code, as if it had a process of its own. The environment is that of
/// the first job. If the process has ended, the next job starts another. It takes one job at a time.
package actor ResidentProcess {
    private let command: String
    private var process: LineProcess?

    /// - Parameter command: The hidden command that answers each `ChildRequest` with an exit code.
    init(command: String) { self.command = command }

    /// Cancelling the task kills the process, and returns once the process has ended.
    func run(_ request: ChildRequest, executable: String, environment: [String: String]) async throws
        -> ChildOutput.Status
    {
        if process?.isRunning == false { await stop() }
        let child = try process ?? LineProcess(executable, arguments: [command], environment: environment)
        process = child
        await child.send(try JSONEncoder().encode(request))
        let code = await child.nextLine().flatMap { Int32(String(decoding: $0, as: UTF8.self)) }
        if code == 0, !Task.isCancelled { return .exited(0) }
        // What a failed job has left in the process must not fail the next one.
        process = nil
        let end = await child.end()
        return code.map(ChildOutput.Status.exited) ?? (end.isSignal ? .signaled(end.number) : .exited(end.number))
    }

    func stop() async { _ = await process.take()?.end() }
}
