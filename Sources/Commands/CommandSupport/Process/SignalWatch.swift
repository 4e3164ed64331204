import Dispatch
import Glibc
import Synchronization

/// Calls a handler when a signal arrives, so that a command can stop gracefully and clean up.
package final class SignalWatch {
    private final class FirstSignal: Sendable {
        let number = Mutex<Int32?>(nil)
    }

    private let sources: [any DispatchSourceSignal]
    private let first = FirstSignal()

    package init(_ signals: [Int32], onSignal: @escaping @Sendable () -> Void) {
        sources = signals.map { [first] number in
            // A dispatch source does not replace the default action, which would end the process.
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler {
                first.number.withLock { $0 = $0 ?? number }
                onSignal()
            }
            source.resume()
            return source
        }
    }

    /// The first signal received, if any.
    package var received: Int32? { first.number.withLock { $0 } }

    /// Stops calling the handler. The signals remain ignored.
    package func stop() {
        for source in sources { source.cancel() }
    }
}
