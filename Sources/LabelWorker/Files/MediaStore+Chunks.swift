package import MediaStorage
package import QuorumCore

extension MediaStore {
    /// The path of a chunk's FLAC file on this machine. A remote store's file is downloaded first.
    package func localPath(of span: AudioSpan, downloadingTo destination: String) async throws -> String {
        switch try await content(of: MediaKey.chunk(span.mediaKey)) {
        case .file(let path): return path
        case .stream(let stream):
            try await stream.write(to: destination)
            return destination
        }
    }
}
