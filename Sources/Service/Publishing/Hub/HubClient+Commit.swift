internal import AsyncHTTPClient
internal import Crypto
internal import Foundation
internal import NIOCore
internal import NIOHTTP1
internal import QuorumCore

/// One change in a commit.
enum CommitOperation: Sendable {
    /// Adds a file whose content is part of the commit request.
    case addInline(LocalExport.File)
    /// Adds a file that has been uploaded with Git LFS.
    case addLarge(LocalExport.File)
    case write(path: String, text: String)
    case delete(path: String)

    /// The bytes of content that the operation adds to the commit request.
    var inlineBytes: Int64 {
        switch self {
        case .addInline(let file): file.bytes
        case .write(_, let text): Int64(text.utf8.count)
        case .addLarge, .delete: 0
        }
    }
}

extension HubClient {
    /// The Hub's limit for `additions(for:of:)`.
    static let maxFilesPerQuery = 256
    /// The Hub tells text from binary files by this many bytes at their start.
    private static let sampleLength: Int64 = 512

    private struct FileQuery: Encodable {
        let path: String
        let size: Int64
        let sample: Data
    }

    private struct FileAnswers: Decodable {
        struct Answer: Decodable {
            let path: String
            let uploadMode: String
            let shouldIgnore: Bool?
            /// The hash of the file that is at this path now: its SHA-256 in LFS, or else its Git object id.
            let oid: String?
        }

        let files: [Answer]
    }

    /// Asks the Hub how each file must be sent, and whether the branch already has it.
    ///
    /// - Returns: One element for each file, in order.
    func additions(
        for files: [LocalExport.File], of export: LocalExport
    ) async throws -> [(operation: CommitOperation, isUnchanged: Bool)] {
        var queries: [FileQuery] = []
        for file in files {
            let sample = try await export.content(of: file, maxLength: Self.sampleLength)
            queries.append(FileQuery(path: file.path, size: file.bytes, sample: Data(sample)))
        }
        let response = try await send(
            .post(["files": queries], at: "\(settings.apiURL)/preupload/\(Self.branch)", to: "prepare the upload"))
        let answers = Dictionary(grouping: try decode(FileAnswers.self, from: response).files, by: \.path)
        var additions: [(operation: CommitOperation, isUnchanged: Bool)] = []
        for file in files {
            guard let answer = answers[file.path]?.first else { throw malformedResponse }
            guard answer.shouldIgnore != true else {
                throw PublishError(
                    .failed, settings.webURL, "its .gitignore excludes \(file.path)", remedy: "remove that pattern")
            }
            // A Xet V2 repository answers "xet" for large files, and takes them neither by LFS nor in the commit.
            guard ["lfs", "regular"].contains(answer.uploadMode) || file.bytes == 0 else {
                throw PublishError(
                    .failed, settings.webURL,
                    "it needs the upload mode \"\(answer.uploadMode)\" for \(file.path), and Quorum has only Git LFS",
                    remedy: "export to a folder, and run: hf upload \(settings.repository) FOLDER . --repo-type dataset"
                )
            }
            // The LFS storage rejects empty files.
            if answer.uploadMode == "lfs", file.bytes > 0 {
                additions.append((.addLarge(file), answer.oid == file.sha256))
            } else {
                // Git's object id is the hash of this header and the content, by the algorithm of the repository.
                let object = Array("blob \(file.bytes)\0".utf8) + (try await export.content(of: file))
                let id =
                    answer.oid?.count == 2 * SHA256.byteCount
                    ? SHA256.hash(data: object).hexadecimal : Insecure.SHA1.hash(data: object).hexadecimal
                additions.append((.addInline(file), answer.oid == id))
            }
        }
        return additions
    }

    /// Creates a commit. The request has one line of JSON for the header and one for each operation.
    ///
    /// - Returns: The new commit's id.
    /// - Throws: `PublishError` with the code `conflict` if `parent` is no longer the latest commit.
    func commit(
        _ operations: [CommitOperation], of export: LocalExport, summary: String, parent: String
    ) async throws -> String {
        struct Created: Decodable {
            let commitOid: String
        }
        let description = "Version digest: \(export.identity.digest)"
        var body = ByteBuffer(
            string: try line("header", ["summary": summary, "description": description, "parentCommit": parent]))
        for operation in operations { body.writeString(try await line(for: operation, of: export)) }
        var request = HubRequest(.POST, "\(settings.apiURL)/commit/\(Self.branch)", to: "commit the files")
        request.headers = ["Content-Type": "application/x-ndjson"]
        request.body = .bytes(body)
        return try decode(Created.self, from: try await send(request)).commitOid
    }

    private func line(for operation: CommitOperation, of export: LocalExport) async throws -> String {
        struct Pointer: Encodable {
            let algo = "sha256"
            let path: String
            let oid: String
            let size: Int64
        }
        func inline(_ path: String, _ content: Data) throws -> String {
            try line("file", ["path": path, "encoding": "base64", "content": content.base64EncodedString()])
        }
        switch operation {
        case .addInline(let file): return try inline(file.path, Data(try await export.content(of: file)))
        case .addLarge(let file):
            return try line("lfsFile", Pointer(path: file.path, oid: file.sha256, size: file.bytes))
        case .write(let path, let text): return try inline(path, Data(text.utf8))
        case .delete(let path): return try line("deletedFile", ["path": path])
        }
    }

    private func line(_ key: String, _ value: some Encodable) throws -> String {
        "{\"key\":\"\(key)\",\"value\":\(try value.jsonLine())}\n"
    }
}
