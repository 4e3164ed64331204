import Foundation
import LabelServices
package import MediaStorage
import QuorumCore
package import ServiceRecords

extension MediaStore {
    /// The path of a chunk's FLAC file on this machine.
    package func localPath(of span: AudioSpan, downloadingTo destination: String) async throws -> String {
        try await localPath(of: MediaKey.chunk(span.mediaKey), downloadingTo: destination)
    }

    /// A whole file, or nil if it cannot be read.
    package func bytes(of key: String, downloadingTo destination: String) async throws -> [UInt8]? {
        guard try await entry(key) != nil else { return nil }
        let path = try await localPath(of: key, downloadingTo: destination)
        return try await blocking { try? [UInt8](Data(contentsOf: URL(filePath: path))) }
    }

    /// The path of a file on this machine. A remote store's file is downloaded first.
    package func localPath(of key: String, downloadingTo destination: String) async throws -> String {
        switch try await content(of: key) {
        case .file(let path): return path
        case .stream(let stream):
            try await stream.write(to: destination)
            return destination
        }
    }
}
