import DurableFiles
import Foundation
import Importer
import LabelWorker
import MediaStorage

/// Brings what `quorum import` is given onto this machine.
package enum ImportedFiles {
    package static func isRemote(_ file: String) -> Bool { file.hasPrefix("s3://") }

    /// The data folder's own is preferred, because the server removes what a killed process leaves there.
    package static func scratchFolder(of dataFolder: String) -> String {
        let own = DataDirectory(path: dataFolder).temporary
        return FileManager.default.isWritableFile(atPath: own)
            ? own : ProcessInfo.processInfo.environment["TMPDIR"] ?? "/var/tmp"
    }

    /// Calls `body` with the file's path, or with that of a temporary copy if it is in S3.
    package static func withPath<Value>(
        of file: String, dataFolder: String, _ body: (String) async throws -> Value
    ) async throws -> Value {
        guard isRemote(file) else { return try await body(file) }
        let environment = ProcessInfo.processInfo.environment
        let folder = S3Folder(try MediaSettings.s3Settings(file, option: "import", environment: environment))
        let scratch = try ScratchFolder(in: scratchFolder(of: dataFolder), purpose: "download")
        defer { scratch.remove() }
        let path = try await folder.download(into: scratch.path + "/files")
        do {
            return try await body(path)
        } catch let error as ImportError {
            let place = error.path.replacing(path, with: file)
            throw ImportError(
                error.code, place, row: error.row, field: error.field, error.message, isDiskFull: error.isDiskFull)
        }
    }
}
