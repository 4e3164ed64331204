internal import CoreAlgorithms
internal import Crypto
internal import Foundation
internal import Glibc
internal import QuorumCore
package import TableIO

/// One file of a dataset, loaded into memory.
package struct DataFile: Sendable {
    /// A data file's format, inferred from its name.
    package enum Format: Hashable {
        case table(TableFormat)
        case webDataset

        package init?(path: String) {
            if path.lowercased().hasSuffix(".tar") {
                self = .webDataset
            } else if let format = try? TableFormat(path: path) {
                self = .table(format)
            } else {
                return nil
            }
        }
    }

    package let path: String
    package let table: Table
    /// Each row's recording, for files that embed them outside the columns.
    package let recordings: [Recording?]?

    /// - Parameter partners: The joined tables that earlier files have read.
    package init(_ path: String, options: ReadingOptions, threads: Int, partners: JoinPartners = JoinPartners())
        throws(DatasetError)
    {
        self.path = path
        let edit = options.edits[path]
        let table: Table
        var recordings: [Recording?]?
        do {
            if edit?.readsLines(of: path) == true {
                table = try FileEdit.lines(of: path, encoding: options.tables.encoding)
            } else if case .webDataset = Format(path: path) {
                let shard = try WebDatasetReader.read(path, digest: Self.sha256)
                table = shard.table
                recordings = shard.recordings.map { range in range.map { .section(of: path, $0) } }
            } else if let manifest = try AudioManifest.ljSpeech(path, encoding: options.tables.encoding) {
                table = manifest
            } else if let sentences = try CoNLLFile.table(path, options: options.tables) {
                table = sentences
            } else if let annotations = try DoccanoArchive.table(path, options: options.tables) {
                table = annotations
            } else {
                table = SQuADFile.flattened(try TableReader.read(path, options: options.tables, threads: threads))
            }
        } catch let error as DatasetError {
            throw error
        } catch let error as TableError {
            throw DatasetError(error.code.rawValue, error.path, error.reason, isDiskFull: error.isDiskFull)
        } catch {
            throw DatasetError("unreadable", path, "cannot be read: \(error)")
        }
        self.table = try edit?.applied(to: table, from: path, options: options, partners: partners) ?? table
        self.recordings = recordings?.contains { $0 != nil } == true ? recordings : nil
    }

    private static func sha256() -> WebDatasetReader.Digest {
        var hash = SHA256()
        return WebDatasetReader.Digest(update: { hash.update(data: $0) }, finish: { Data(hash.finalize()).hexadecimal })
    }

    /// The SHA-256 of a file, in hexadecimal digits.
    package static func sha256(of path: String) throws(DatasetError) -> String { try BackgroundFileHash.sha256(path) }

    /// Reads a file and computes its SHA-256, concurrently if threads allow. The digest is nil for pipes and other
    /// input that can be read only once.
    package static func read(
        _ path: String, options: ReadingOptions, threads: Int, partners: JoinPartners = JoinPartners()
    ) throws(DatasetError) -> (
        file: DataFile, sha256: String?
    ) {
        // Only a regular file can be read twice.
        guard options.hashesFiles, FilePattern.size(of: path) != nil else {
            return (try DataFile(path, options: options, threads: threads, partners: partners), nil)
        }
        WorkCounter.hashedFiles.add()
        guard threads > 1 else {
            let file = try DataFile(path, options: options, threads: threads, partners: partners)
            return (file, try BackgroundFileHash.sha256(path))
        }
        let digest = BackgroundFileHash(path)
        // Stop hashing if parsing fails, since a large file takes a long time.
        defer { digest.cancel() }
        let file = try DataFile(path, options: options, threads: threads, partners: partners)
        return (file, try digest.value())
    }
}
