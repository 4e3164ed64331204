import Crypto
import Foundation
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import MediaStorage
import NIOCore
import QuorumCore
import Testing

/// Verifying the SHA-256 of a file that is sent to S3 in parts.
@Suite struct MultipartUploadTests {
    /// One byte more than a part.
    private let content = Data(count: (16 << 20) + 1)
    private let bucket = RecordingBucket()

    @Test func aMatchingDigestCompletesTheUpload() async throws {
        try await upload(sha256: SHA256.hash(data: content).hexadecimal)

        #expect(await bucket.calls == [.create, .uploadPart, .uploadPart, .complete])
    }

    @Test func aWrongDigestAbortsTheUpload() async throws {
        let wrong = String(repeating: "0", count: 64)

        let error = await #expect(throws: MediaError.self) { try await upload(sha256: wrong) }

        #expect(error?.description.contains("instead of \(wrong)") == true)
        #expect(await bucket.calls == [.create, .uploadPart, .uploadPart, .abort])
    }

    private func upload(sha256: String) async throws {
        let file = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")
        try content.write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        try await Application(responder: bucket).test(.live) { server in
            let port = try #require(server.port)
            let endpoint = try #require(S3Endpoint("http://localhost:\(port)"))
            let settings = S3Settings(
                bucket: "quorum", endpoint: endpoint, credentials: S3Credentials(accessKey: "key", secretKey: "secret"))
            let media = S3MediaStore(settings) { Timestamp(milliseconds: 0) }
            do {
                try await media.put(file.path, as: "blobs/large", sha256: sha256)
            } catch {
                await media.close()
                throw error
            }
            await media.close()
        }
    }
}

/// Accepts the calls of an S3 multipart upload and records their order.
private actor RecordingBucket: HTTPResponder {
    enum Call { case create, uploadPart, complete, abort }

    private(set) var calls: [Call] = []

    nonisolated func respond(to request: Request, context: BasicRequestContext) async throws -> Response {
        for try await _ in request.body {}
        return await record(request)
    }

    private func record(_ request: Request) -> Response {
        switch (request.method, request.uri.queryParameters.get("uploadId")) {
        case (.post, nil):
            calls.append(.create)
            return xml("<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>")
        case (.put, "1"):
            calls.append(.uploadPart)
            return Response(status: .ok, headers: [.eTag: "\"part\""])
        case (.post, "1"):
            calls.append(.complete)
            return xml("<CompleteMultipartUploadResult/>")
        case (.delete, "1"):
            calls.append(.abort)
            return Response(status: .noContent)
        default:
            return Response(status: .badRequest)
        }
    }

    private func xml(_ text: String) -> Response {
        Response(status: .ok, body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
    }
}
