import Dispatch
import Foundation
import Glibc
import LabelServices
import QuorumCore

/// Sends this process SIGTERM when the worker that started it has exited.
struct ParentWatch {
    private let timer: (any DispatchSourceTimer)?

    /// Does nothing unless the environment has the parent's process id.
    init() {
        guard let parent = ProcessInfo.processInfo.environment[ChildEnvironment.parent].flatMap(pid_t.init) else {
            timer = nil
            return
        }
        let timer = DispatchSource.makeTimerSource(queue: .global())
        timer.schedule(deadline: .now(), repeating: .seconds(1))
        timer.setEventHandler {
            if getppid() != parent { kill(getpid(), SIGTERM) }
        }
        timer.resume()
        self.timer = timer
    }
}
