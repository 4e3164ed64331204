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

extension CommandFailure {
    /// Converts an error from one of Quorum's modules. Returns nil for any other error.
    init?(_ error: any Error) {
        switch error {
        case let error as CommandFailure: self = error
        case let error as ChunkingError: self.init(chunking: error)
        case let error as DatasetError: self.init(error.code, explanation: error.explanation, path: error.path)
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
        default:
            guard SystemError.isDiskFull(error) else { return nil }
            let path = (error as? CocoaError)?.filePath
            self.init("unwritable", "The disk is full; free some space and try again.", path: path)
        }
        if Self.isDiskFull(error) { blame = .diskFull }
    }

    init(chunking error: ChunkingError) {
        self.init(error.code.rawValue, explanation: error.explanation, path: error.path)
        if error.isDiskFull { blame = .diskFull }
    }

    private static func isDiskFull(_ error: any Error) -> Bool {
        switch error {
        case let error as DatasetError: error.isDiskFull
        case let error as ExportError: error.isDiskFull
        case let error as PredictionError: error.isDiskFull
        case let error as ImportError: error.isDiskFull
        case let error as TableError: error.isDiskFull
        case let error as StoreError: error.code == .diskFull
        default: SystemError.isDiskFull(error)
        }
    }

    /// The texts for standard error and standard output. A server always gets JSON, and anybody else on request.
    func lines(json: Bool) throws -> (error: String, output: String) {
        let printsJSON = json || Surface.current == .server
        let output = printsJSON ? try CommandOutput.json(["error": self], keys: .convertToSnakeCase) + "\n" : ""
        return ("error: \(message)\n", output)
    }

    /// Prints the error and ends the command.
    func report(json: Bool) throws -> Never {
        let lines = try lines(json: json)
        try? FileHandle.standardError.write(contentsOf: Data(lines.error.utf8))
        print(lines.output, terminator: "")
        throw ExitCode(exitCode)
    }

    /// Tells the server that started this process, if one did, of an error that the command has not reported.
    static func reportToServer(_ error: any Error) {
        guard Surface.current == .server, let lines = try? CommandFailure(error)?.lines(json: true) else { return }
        print(lines.output, terminator: "")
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
