import Synchronization

/// Passes everything on to another status, and keeps the warnings for the run's summary.
package final class WarningLog: PredictionStatus {
    private let status: any PredictionStatus
    private let warnings = Mutex<[PredictionWarning]>([])

    package init(_ status: any PredictionStatus) { self.status = status }

    package var entries: [PredictionWarning] { warnings.withLock { $0 } }

    package func show(_ text: String, fraction: Double) { status.show(text, fraction: fraction) }

    package func print(_ line: String) { status.print(line) }

    package func warn(_ warning: PredictionWarning) {
        warnings.withLock { $0.append(warning) }
        status.warn(warning)
    }
}
