import ArgumentParser
import AudioChunker
import BatchPrediction
import BoundedMemory
import DataMeasures
import DatasetReader
import DurableFiles
import Exporter
import Foundation
import Importer
import LabelServices
import LabelStore
import MapReduce
import MediaStorage
import Publishing
import QuorumCore
import TableIO
import Transcripts

/// An error that ends a command. It is printed as `error: MESSAGE` and, on request, as JSON.
struct CommandFailure: Error, CustomStringConvertible {
    let code: String
    /// The file or folder that caused the error, if any.
    let path: String?
    let message: Message
    /// The one-based row and the column, for an error in a table.
    private var row: Int?
    private var field: String?
    /// The quality gate's findings, if they stopped an export.
    private var gate: GateResult?
    private var exitCode: Int32

    /// For what only users of the command line see.
    init(_ code: String, _ message: String, path: String? = nil, exitCode: Int32 = 2) {
        self.init(code, explanation: Message(verbatim: message), path: path, exitCode: exitCode)
    }

    /// For what may also reach a page, through a child process of the server.
    init(_ code: String, explanation: Message, path: String? = nil, exitCode: Int32 = 2) {
        self.exitCode = exitCode
        self.code = code
        self.path = path
        message = explanation
    }

    /// Converts an error from one of Quorum's modules. Returns nil for any other error.
    init?(_ error: any Error) {
        switch error {
        case let error as CommandFailure: self = error
        case let error as ChunkingError:
            self.init(error.code.rawValue, explanation: error.explanation, path: error.path)
        case let error as MeasureError: self.init(error.code, explanation: error.explanation, path: error.path)
        case let error as MapReduceError: self.init(error.code.rawValue, error.description, path: error.path)
        case let error as ExportError:
            self.init(
                error.code.rawValue,
                explanation: error.gate == nil
                    ? error.explanation : Message(verbatim: TerminalText.plain(error.description)))
            gate = error.gate
            if error.code == .gateFailed { exitCode = 1 }
        case let error as PredictionError:
            self.init(error.code, error.message.escapingControlCharacters, path: error.path)
        case let error as PublishError: self.init(error.code.rawValue, TerminalText.plain(error.description))
        case let error as ImportError:
            self.init(error.code, explanation: error.explanation, path: error.path)
            row = error.row
            field = error.field
        case let error as TableError: self.init(error.code.rawValue, explanation: error.explanation, path: error.path)
        case let error as TranscriptError: self.init("invalid", explanation: error.explanation, path: error.path)
        case let error as FileError: self.init("unwritable", error.description, path: error.path)
        case let error as MediaError: self.init("media_" + error.code.rawValue, error.description)
        case let error as MemoryBoundError: self.init(error.code, error.description, path: error.path)
        case let error as StoreError where error.code == .unlisted: self.init("unlisted", explanation: error.message)
        case let error as StoreError where error.isClientError: self.init("refused", explanation: error.message)
        case let error as StoreError: self.init("store", "database: \(error.message)")
        case let error as ServerError: self.init(error.code.rawValue, error.description)
        case let error as CocoaError where error.code == .fileWriteOutOfSpace:
            self.init("unwritable", "The disk is full; free some space and try again.", path: error.filePath)
        default: return nil
        }
    }

    var description: String { message.text }

    /// A copy whose exit code is 128 plus the signal's number, as in shells, if there was a signal.
    func stopped(by signal: Int32?) -> CommandFailure {
        var failure = self
        if let signal { failure.exitCode = 128 + signal }
        return failure
    }

    /// The texts for standard error and, if `json` is set, for standard output.
    func lines(json: Bool) throws -> (error: String, output: String) {
        let failure = CommandOutput.Failure(
            code: code, path: path, row: row, field: field, message: message, gate: gate)
        let output = json ? try CommandOutput.json(["error": failure], keys: .convertToSnakeCase) + "\n" : ""
        return ("error: \(message)\n", output)
    }

    /// Prints the error and ends the command.
    func report(json: Bool) throws -> Never {
        let lines = try lines(json: json)
        FileHandle.standardError.write(Data(lines.error.utf8))
        print(lines.output, terminator: "")
        throw ExitCode(exitCode)
    }

    /// Runs a command's work. If that fails, prints the error and ends the command.
    static func reporting(json: Bool, _ body: () async throws -> Void) async throws {
        do {
            try await body()
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }
}
