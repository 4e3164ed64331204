import CommandSupport
import Foundation
import Synchronization

/// Shows on a terminal how much of an export has reached its destination.
final class TransferProgressLine: Sendable {
    private static let redrawInterval = Duration.milliseconds(200)

    private let status: StatusLine
    private let times = Mutex((start: ContinuousClock.now, nextRedraw: ContinuousClock.now))

    init(isShown: Bool) {
        status = StatusLine(isShown: isShown, printsLines: false)
    }

    @Sendable func show(done: Int64, total: Int64) {
        let now = ContinuousClock.now
        times.withLock { times in
            if done == 0 { times = (now, now) }
            guard now >= times.nextRedraw else { return }
            times.nextRedraw = now + Self.redrawInterval
            var text = String(format: "Publishing: %.0f of %.0f MB", Double(done) / 1e6, Double(total) / 1e6)
            if done > 0 {
                let rate = Double(done) / ((now - times.start) / .seconds(1))
                text += String(format: ", %.1f MB/s, ", rate / 1e6)
                text += String.timeLeft(seconds: Double(total - done) / rate)
            }
            status.show(text, fraction: Double(done) / Double(total))
        }
    }

    @Sendable func warn(_ message: String) {
        clear()
        FileHandle.standardError.write(Data("warning: \(message)\n".utf8))
    }

    func clear() { status.clear() }
}
