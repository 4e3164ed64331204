internal import Glibc
internal import QuorumCore

/// A sorted, recursive listing of a folder as relative paths, without hidden entries.
///
/// Symbolic links are followed unless they point to an ancestor.
package struct FolderListing {
    /// A folder's device and inode numbers, which are the same through any link.
    private struct Identity: Hashable {
        let device: UInt64
        let file: UInt64
    }

    /// A few folders that link to each other can produce a huge number of paths.
    private static let maxFolders = 100_000

    package private(set) var files: [String] = []
    package private(set) var folders: [String] = []

    /// - Parameter maxDepth: The largest number of components of a file's relative path.
    package init(_ folder: String, maxDepth: Int = .max) throws(DatasetError) {
        var pending = [(path: "", ancestors: [Self.identity(folder)].compactMap { $0 })]
        while let (path, ancestors) = pending.popLast() {
            let fullPath = path.isEmpty ? folder : folder + "/" + path
            guard let names = Self.entries(fullPath) else {
                throw DatasetError(
                    "unreadable", fullPath, "cannot be read: \(String(cString: strerror(errno))); check its permissions"
                )
            }
            for name in names where !name.hasPrefix(".") {
                let child = path.isEmpty ? name : path + "/" + name
                guard FilePattern.isFolder(folder + "/" + child) else {
                    files.append(child)
                    continue
                }
                guard ancestors.count < maxDepth, let identity = Self.identity(folder + "/" + child),
                    !ancestors.contains(identity)
                else {
                    continue
                }
                folders.append(child)
                pending.append((child, ancestors + [identity]))
            }
            guard folders.count <= Self.maxFolders else {
                throw DatasetError(
                    "too_many", folder,
                    "there are more than \(Self.maxFolders) folders in it, including linked ones; name the files")
            }
        }
        files.sort()
        folders.sort()
    }

    /// The names in one folder, or nil if it cannot be read.
    package static func entries(_ folder: String) -> [String]? {
        guard let stream = opendir(folder) else { return nil }
        defer { closedir(stream) }
        var names: [String] = []
        while let entry = readdir(stream) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if name != ".", name != ".." { names.append(name) }
        }
        return names
    }

    private static func identity(_ path: String) -> Identity? {
        var status = stat()
        guard stat(path, &status) == 0 else { return nil }
        return Identity(device: UInt64(status.st_dev), file: UInt64(status.st_ino))
    }
}
