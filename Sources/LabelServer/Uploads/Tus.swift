import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore
import ServiceRecords

/// The header fields of tus 1.0 (https://tus.io/protocols/resumable-upload, 1.0.0).
extension HTTPField.Name {
    static let tusResumable = Self("Tus-Resumable")!
    static let tusVersion = Self("Tus-Version")!
    static let tusExtension = Self("Tus-Extension")!
    static let tusMaxSize = Self("Tus-Max-Size")!
    static let tusChecksumAlgorithm = Self("Tus-Checksum-Algorithm")!
    static let uploadOffset = Self("Upload-Offset")!
    static let uploadLength = Self("Upload-Length")!
    static let uploadMetadata = Self("Upload-Metadata")!
    static let uploadChecksum = Self("Upload-Checksum")!
    static let uploadExpires = Self("Upload-Expires")!
}

/// Parses and formats the headers of the tus protocol.
enum Tus {
    static let version = "1.0.0"
    static let extensions = "creation,checksum,termination,expiration"
    static let mediaType = "application/offset+octet-stream"

    /// - Throws: `Problem`: 412 for another protocol version, 400 if the version is missing.
    static func checkVersion(_ request: Request) throws {
        let requested = request.headers[.tusResumable]
        guard requested == version else {
            var problem = Problem(
                requested == nil ? .badRequest : .preconditionFailed,
                "Send the header Tus-Resumable: \(version), the only supported tus version.")
            problem.headers[.tusVersion] = version
            throw problem
        }
    }

    /// - Throws: `Problem` (400) unless the header is a non-negative integer.
    static func byteCount(_ name: HTTPField.Name, of request: Request) throws -> Int64 {
        guard let text = request.headers[name], let number = Int64(text), number >= 0 else {
            throw Problem(.badRequest, "Send the header \(name.canonicalName) with a whole number of bytes.")
        }
        return number
    }

    /// Parses `Upload-Metadata`: pairs of a key and a Base64-encoded UTF-8 value.
    ///
    /// - Throws: `Problem` (400) if the header is malformed, `DomainError` if a value is missing or invalid.
    static func metadata(of request: Request) throws -> (UploadMetadata, sha256: String?) {
        var values: [String: String] = [:]
        for pair in (request.headers[.uploadMetadata] ?? "").split(separator: ",") {
            let parts = pair.split(separator: " ")
            guard let name = parts.first, parts.count <= 2, values[String(name)] == nil,
                let bytes = Data(base64Encoded: parts.count == 2 ? String(parts[1]) : ""),
                let value = String(validating: bytes, as: UTF8.self)
            else {
                throw Problem(
                    .badRequest,
                    "Upload-Metadata must be comma-separated pairs of a unique key and a base64 value.")
            }
            values[String(name)] = value
        }
        guard let filename = values["filename"] else {
            throw DomainError.invalid("filename", "Upload-Metadata has no filename; add it with a base64 value.")
        }
        let metadata = try UploadMetadata(
            filename: filename, group: values["group"], language: values["language"], licence: values["licence"],
            consent: values["consent"],
            cut: values["cut"].map { try FieldRules.choice($0, field: "cut", of: UploadMetadata.Cut.self) },
            channels: values["channels"].map {
                try FieldRules.choice($0, field: "channels", of: UploadMetadata.Channels.self)
            },
            stream: values["stream"].map { try FieldRules.integer(parsing: $0, field: "stream", in: Cutting.streams) },
            content: values["as"].map { try FieldRules.choice($0, field: "as", of: UploadMetadata.Content.self) },
            model: values["model"], author: values["author"])
        return (metadata, values["sha256"])
    }

    /// Formats the stored metadata as an `Upload-Metadata` value.
    static func metadataHeader(for upload: Upload) -> String {
        let details = upload.details
        let pairs = [
            ("filename", upload.filename), ("group", details.group), ("language", details.language),
            ("licence", details.licence), ("consent", details.consent), ("sha256", upload.sha256),
            ("cut", upload.cutting.kind == .pauses ? nil : upload.cutting.kind.rawValue),
            ("channels", upload.cutting.splitsChannels ? UploadMetadata.Channels.split.rawValue : nil),
            ("stream", upload.cutting.stream.map { String($0) }),
        ]
        return pairs.compactMap { name, value in value.map { "\(name) \(Data($0.utf8).base64EncodedString())" } }
            .joined(separator: ",")
    }
}
