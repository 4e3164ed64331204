import DataMeasures
import Foundation

/// Shows what a command is doing on one redrawn line of standard error. Silent unless that is a terminal.
package struct StatusLine: Sendable {
    private let width: Int?
    private let printsLines: Bool
    /// The part of the whole work that this line reports on.
    private var span = 0.0...1.0

    /// - Parameter printsLines: Whether to print one machine-readable line per step instead, on any device.
    package init(isShown: Bool, printsLines: Bool) {
        self.printsLines = printsLines
        let style = TerminalStyle(descriptor: STDERR_FILENO, environment: ProcessInfo.processInfo.environment)
        width = isShown && !printsLines && style.canRedraw ? style.width : nil
    }

    package static let silent = StatusLine(isShown: false, printsLines: false)

    package var isRedrawn: Bool { width != nil }

    /// A line for the work before `fraction`, and one for the rest. Each counts from 0 to 1.
    package func divided(at fraction: Double) -> (StatusLine, StatusLine) {
        var first = self
        var rest = self
        first.span = span.lowerBound...overall(fraction)
        rest.span = overall(fraction)...span.upperBound
        return (first, rest)
    }

    private func overall(_ fraction: Double) -> Double {
        span.lowerBound + fraction * (span.upperBound - span.lowerBound)
    }

    /// - Parameter fraction: The share of the steps that are done, from 0 to 1.
    package func show(_ text: String, fraction: Double) {
        if printsLines {
            write("progress \((overall(fraction) * 100).rounded(.down) / 100) \(TerminalText.plain(text))\n")
        }
        guard let width else { return }
        // Some terminals wrap as soon as the last column is filled.
        write("\r" + TerminalText.truncated(TerminalText.plain(text), to: width - 1) + "\u{1B}[K")
    }

    /// Writes a line that stays, on any device.
    package func print(_ line: String) {
        clear()
        write(TerminalText.plain(line) + "\n")
    }

    package func finish() {
        clear()
        if printsLines { write("progress 1.0\n") }
    }

    package func clear() {
        if width != nil { write("\r\u{1B}[K") }
    }

    private func write(_ text: String) { FileHandle.standardError.write(Data(text.utf8)) }
}
