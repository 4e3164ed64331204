package import DurableFiles
package import Exporter
import Foundation
package import MediaStorage

extension ScratchFolder {
    private static let maxDownloads = 8

    /// Local copies of the files in a form's fields, or nil if none is in remote storage.
    package static func copyingFields(of version: VersionTable, from media: any MediaStore) async throws
        -> ScratchFolder?
    {
        guard media.isRemote, !version.fileKeys.isEmpty else { return nil }
        let folder = try ScratchFolder(in: FileManager.default.temporaryDirectory.path, purpose: "quorum-fields")
        let keys: [String] = version.fileKeys.sorted().filter { !$0.split(separator: "/").contains("..") }
        try await keys.concurrentForEach(limit: maxDownloads) { key in
            guard case .stream(let stream) = try await media.content(of: key) else { return }
            let path = "\(folder.path)/\(key)"
            try FolderTree.makeParent(of: path)
            try await Data(stream.collect()).write(to: URL(filePath: path))
        }
        return folder
    }
}
