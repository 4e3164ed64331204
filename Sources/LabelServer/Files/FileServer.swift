import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore
import _NIOFileSystem

/// Serves local files, with support for range and conditional requests.
struct FileServer: Sendable {
    private let files = FileIO()

    /// - Parameters:
    ///   - path: A trusted path. It is not validated here.
    ///   - headers: Additional response headers.
    ///   - missing: The message for a 404 response.
    /// - Throws: `DomainError` if the file does not exist, `Problem` (416) if the range is unsatisfiable.
    func response(
        to request: Request, _ context: some RequestContext, path: String, headers: HTTPFields = [:],
        missing: Message = "There is no such file."
    ) async throws -> Response {
        guard let info = try await FileSystem.shared.info(forFileAt: FilePath(path)), info.type == .regular else {
            throw DomainError.notFound(missing)
        }
        let modified = info.lastDataModificationTime
        let file = ServedFile(
            name: path, size: Int(info.size),
            tag: "\(String(modified.seconds, radix: 16))-\(String(modified.nanoseconds, radix: 16))-\(info.size)")
        return try await file.response(to: request, headers: headers) { range in
            guard let range else { return try await files.loadFile(path: path, context: context) }
            return try await files.loadFile(path: path, range: range, context: context)
        }
    }

    private static let contentTypes = [
        "css": "text/css; charset=utf-8", "flac": "audio/flac", "html": "text/html; charset=utf-8",
        "ico": "image/x-icon", "js": "text/javascript; charset=utf-8", "json": "application/json",
        "jsonl": "application/jsonl; charset=utf-8", "md": "text/markdown; charset=utf-8", "png": "image/png",
        "svg": "image/svg+xml", "tar": "application/x-tar", "txt": "text/plain; charset=utf-8", "wav": "audio/wav",
        "woff2": "font/woff2",
    ]

    static func contentType(of path: String) -> String {
        let name = path.split(separator: "/").last ?? ""
        let suffix = name.split(separator: ".").last.map { $0.lowercased() } ?? ""
        return contentTypes[suffix] ?? "application/octet-stream"
    }
}
