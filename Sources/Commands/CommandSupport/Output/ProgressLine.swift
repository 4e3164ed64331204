import Foundation
import Synchronization

/// Shows a command's progress on standard error, in steps of one percent.
package final class ProgressLine: Sendable {
    package enum Style {
        case none
        /// Redrawn in place; silent unless standard error is a terminal.
        case inPlace
        /// One machine-readable line per step, such as `progress 0.25`.
        case lines
    }

    private let style: Style
    private let lastPercent = Mutex(-1)

    package init(_ style: Style) {
        self.style = style == .inPlace && isatty(STDERR_FILENO) != 1 ? .none : style
    }

    /// - Parameter fraction: From 0 to 1.
    @Sendable package func show(_ fraction: Double) {
        guard style != .none else { return }
        let percent = Int(fraction * 100)
        lastPercent.withLock { last in
            guard percent > last else { return }
            last = percent
            let text = style == .lines ? "progress \(Double(percent) / 100)\n" : "\r\(percent) %"
            FileHandle.standardError.write(Data(text.utf8))
        }
    }

    /// Resets the progress for the next piece of work.
    package func reset() { lastPercent.withLock { $0 = -1 } }

    package func clear() {
        guard style == .inPlace, lastPercent.withLock({ $0 }) >= 0 else { return }
        FileHandle.standardError.write(Data("\r\u{1B}[K".utf8))
    }
}
