internal import AsyncHTTPClient
internal import MediaStorage
internal import NIOCore
internal import NIOHTTP1
internal import QuorumCore

/// Uploads large files through the Git LFS batch API, whole or with the Hub's multipart transfer.
///
/// Uploaded files stay invisible until a commit refers to them, and the Hub does not ask for the same content twice.
struct LFSUpload: Sendable {
    private struct Object: Encodable {
        let oid: String
        let size: Int64
    }

    private struct Batch: Encodable {
        enum CodingKeys: String, CodingKey {
            case operation, transfers, ref, objects
            case hashAlgorithm = "hash_algo"
        }

        let operation = "upload"
        let transfers = ["basic", "multipart"]
        let hashAlgorithm = "sha256"
        let ref = ["name": HubClient.branch]
        let objects: [Object]
    }

    /// The batch API's answer for one object. It has no `upload` action if the Hub already has the content.
    private struct Instructions: Decodable {
        struct Action: Decodable {
            let href: String
            /// For a multipart transfer, `chunk_size` and the URL of each part by its number.
            let header: [String: HeaderValue]?
        }

        struct Failure: Decodable {
            let message: String
        }

        let oid: String
        let actions: [String: Action]?
        let error: Failure?
    }

    /// A JSON string or integer, as text.
    private struct HeaderValue: Decodable {
        let text: String

        init(from decoder: any Decoder) throws {
            text = try (try? String(from: decoder)) ?? String(Int64(from: decoder))
        }
    }

    /// The request that completes a multipart transfer.
    private struct Completion: Encodable {
        struct Part: Encodable {
            let partNumber: Int
            let etag: String
        }

        let oid: String
        var parts: [Part] = []
    }

    private static let mediaType = "application/vnd.git-lfs+json"
    private static let concurrency = 5
    /// Upload URLs expire, so they are requested for about this much data at a time.
    private static let maxBatchBytes: Int64 = 4 << 30

    let client: HubClient
    let export: LocalExport
    let progress: TransferProgress

    func upload(_ files: [LocalExport.File]) async throws {
        struct Answer: Decodable {
            let objects: [Instructions]
        }
        for batch in files.batches(maxCount: HubClient.maxFilesPerQuery, maxBytes: Self.maxBatchBytes, size: \.bytes) {
            // Files with the same content are uploaded once.
            let copies = Array(Dictionary(grouping: batch, by: \.sha256).values)
            let response = try await client.send(
                .post(
                    Batch(objects: copies.map { Object(oid: $0[0].sha256, size: $0[0].bytes) }), as: Self.mediaType,
                    at: client.settings.webURL + ".git/info/lfs/objects/batch", to: "start the upload"))
            let answers = Dictionary(grouping: try client.decode(Answer.self, from: response).objects, by: \.oid)
            try await copies.concurrentForEach(limit: Self.concurrency) { equalFiles in
                let file = equalFiles[0]
                guard let instructions = answers[file.sha256]?.first else { throw client.malformedResponse }
                try await upload(file, following: instructions)
                progress.advance(by: Int64(equalFiles.count - 1) * file.bytes)
            }
        }
    }

    private func upload(_ file: LocalExport.File, following instructions: Instructions) async throws {
        if let error = instructions.error {
            throw PublishError(
                .failed, client.settings.webURL, "it rejected \(file.path) (\(client.sanitized(error.message)))",
                remedy: "check the account's storage quota, or lower \(option: .shardSize)")
        }
        guard let action = instructions.actions?["upload"] else { return progress.advance(by: file.bytes) }
        if let header = action.header, header["chunk_size"] != nil {
            try await putParts(of: file, header: header.mapValues(\.text), completionURL: action.href)
        } else {
            _ = try await put(0..<file.bytes, of: file, at: action.href)
        }
        if let verify = instructions.actions?["verify"] {
            try await client.send(
                .post(Object(oid: file.sha256, size: file.bytes), at: verify.href, to: "verify \(file.path)"))
        }
    }

    private func putParts(of file: LocalExport.File, header: [String: String], completionURL: String) async throws {
        let urls = header.compactMap { key, url in Int(key).map { (number: $0, url: url) } }.sorted {
            $0.number < $1.number
        }
        guard let partSize = header["chunk_size"].flatMap({ Int64($0) }), partSize > 0,
            Int64(urls.count) == (file.bytes - 1) / partSize + 1
        else { throw client.malformedResponse }
        var completion = Completion(oid: file.sha256)
        for (index, part) in urls.enumerated() {
            let start = Int64(index) * partSize
            let response = try await put(start..<min(start + partSize, file.bytes), of: file, at: part.url)
            guard let etag = response.headers.first(name: "ETag") else { throw client.malformedResponse }
            completion.parts.append(Completion.Part(partNumber: index + 1, etag: etag))
        }
        var request = try HubRequest.post(completion, as: Self.mediaType, at: completionURL, to: "upload \(file.path)")
        request.isPresigned = true
        try await client.send(request)
    }

    private func put(_ range: Range<Int64>, of file: LocalExport.File, at url: String) async throws -> HubResponse {
        let part = FilePart(path: export.localPath(of: file), start: range.lowerBound, length: Int64(range.count))
        var request = HubRequest(.PUT, url, to: "upload \(file.path)")
        request.body = .stream(part, length: .known(part.length))
        request.isPresigned = true
        let response = try await client.send(request)
        progress.advance(by: part.length)
        return response
    }
}
