import BatchPrediction
import CommandSupport
import DataMeasures
import Exporter
import Importer
import LabelServices
import LabelStore
import MediaStorage
import Publishing
package import QuorumCore

extension ExportError: ReportableError {
    package var commandFailure: CommandFailure {
        let message = gate == nil ? explanation : Message(verbatim: TerminalText.plain(description))
        var failure = CommandFailure(code.rawValue, explanation: message)
        failure.gate = gate
        if code == .gateFailed { failure.exitCode = 1 }
        return failure.blamingDisk(if: isDiskFull)
    }
}

extension ImportError: ReportableError {
    package var commandFailure: CommandFailure {
        var failure = CommandFailure(code, explanation: explanation, path: path)
        failure.row = row
        failure.field = field
        return failure.blamingDisk(if: isDiskFull)
    }
}

extension MediaError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure("media_" + code.rawValue, description)
    }
}

extension PredictionError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code, message.escapingControlCharacters, path: path).blamingDisk(if: isDiskFull)
    }
}

extension PublishError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code.rawValue, TerminalText.plain(description))
    }
}

extension ServerError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code.rawValue, description)
    }
}

extension StoreError: ReportableError {
    package var commandFailure: CommandFailure {
        let failure =
            if code == .unlisted {
                CommandFailure("unlisted", explanation: message)
            } else if isClientError {
                CommandFailure("refused", explanation: message)
            } else {
                CommandFailure("store", "database: \(message)")
            }
        return failure.blamingDisk(if: code == .diskFull)
    }
}
