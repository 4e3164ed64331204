import CommandSupport
import Exporter
import Foundation
import Synchronization

/// Shows an export's progress on standard error: with rate and time left on a terminal, or as lines for programs.
final class ExportProgressLine: Sendable {
    private static let redrawInterval = Duration.milliseconds(200)

    private let isQuiet: Bool
    private let lines: ProgressLine
    private let status: StatusLine
    /// Nil until the first report, which starts the clock.
    private let times = Mutex<(start: ContinuousClock.Instant, nextRedraw: ContinuousClock.Instant)?>(nil)

    init(printsLines: Bool, isQuiet: Bool) {
        self.isQuiet = isQuiet
        lines = ProgressLine(printsLines ? .lines : .none)
        status = StatusLine(isShown: !isQuiet && !printsLines, printsLines: false)
    }

    @Sendable func show(_ progress: ExportProgress) {
        let now = ContinuousClock.now
        times.withLock { times in
            guard let (start, nextRedraw) = times else {
                times = (now, now)
                return announceResume(progress)
            }
            guard now >= nextRedraw || progress.remainingRows == 0, progress.writtenRows > 0 else { return }
            times = (start, now + Self.redrawInterval)
            status.show(Self.text(progress, seconds: (now - start) / .seconds(1)), fraction: progress.fraction)
        }
        lines.show(progress.fraction)
    }

    func clear() { status.clear() }

    private func announceResume(_ progress: ExportProgress) {
        guard progress.resumedRows > 0, !isQuiet else { return }
        let text = "Resuming: \(progress.resumedRows) of \(progress.totalRows) examples are already written\n"
        FileHandle.standardError.write(Data(text.utf8))
    }

    private static func text(_ progress: ExportProgress, seconds: Double) -> String {
        let rowRate = Double(progress.writtenRows) / seconds
        var parts = ["\(Int(progress.fraction * 100)) %", String(format: "%.0f examples/s", rowRate)]
        if progress.writtenBytes > 0 {
            parts.append(String(format: "%.1f MB/s", Double(progress.writtenBytes) / seconds / 1e6))
        }
        let timeLeft = String.timeLeft(seconds: Double(progress.remainingRows) / rowRate)
        parts.append(progress.remainingRows == 0 ? "finishing" : timeLeft)
        return parts.joined(separator: ", ")
    }
}
