import DataMeasures
import Foundation

/// Shows what a command is doing on one redrawn line of standard error. Silent unless that is a terminal.
struct StatusLine {
    private let width: Int?
    private let printsLines: Bool

    /// - Parameter printsLines: Whether to print one machine-readable line per step instead, on any device.
    init(isShown: Bool, printsLines: Bool) {
        self.printsLines = printsLines
        let style = TerminalStyle(descriptor: STDERR_FILENO, environment: ProcessInfo.processInfo.environment)
        width = isShown && !printsLines && style.canRedraw ? style.width : nil
    }

    /// - Parameter fraction: The share of the steps that are done, from 0 to 1.
    func show(_ text: String, fraction: Double) {
        if printsLines { write("progress \((fraction * 100).rounded(.down) / 100) \(TerminalText.plain(text))\n") }
        guard let width else { return }
        // Some terminals wrap as soon as the last column is filled.
        write("\r" + TerminalText.truncated(TerminalText.plain(text), to: width - 1) + "\u{1B}[K")
    }

    /// Writes a line that stays, on any device.
    func print(_ line: String) {
        clear()
        write(TerminalText.plain(line) + "\n")
    }

    func finish() {
        clear()
        if printsLines { write("progress 1.0\n") }
    }

    func clear() {
        if width != nil { write("\r\u{1B}[K") }
    }

    private func write(_ text: String) { FileHandle.standardError.write(Data(text.utf8)) }
}
