internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import ServiceRecords

/// The files that came with a table, which its cells may name.
struct NeighbourFiles: Sendable {
    private var paths: Set<String> = []
    /// By every ending of their names in the set, such as `1.png` and `cats/1.png`. Nil where several end alike.
    private var pathsByEnding: [String: String?] = [:]

    init() {}

    init(_ set: FileSet) {
        for member in set.members {
            let path = set.path(of: member)
            paths.insert(Self.standardised(path))
            for ending in Self.endings(of: member) {
                pathsByEnding.updateValue(pathsByEnding[ending] == nil ? path : nil, forKey: ending)
            }
        }
    }

    /// Looks beside the table, then for the only file whose path ends with the name.
    ///
    /// - Parameter isLocal: Whether any file of this machine may be named.
    func path(of name: String, besides table: String, orLocal isLocal: Bool) -> String? {
        guard !name.isEmpty, name.utf8.count < 4096, !name.utf8.contains(0) else { return nil }
        let direct = Self.standardised(name.hasPrefix("/") ? name : MemberPath.folder(of: table) + name)
        if paths.contains(direct) || isLocal && FileSet.isFile(direct) { return direct }
        // The folders of another machine mean nothing here, but `dogs/1.png` is not `cats/1.png`.
        let isFromElsewhere = name.hasPrefix("/") || name.contains(":")
        for ending in Self.endings(of: name).prefix(isFromElsewhere ? .max : 1) {
            if let found = pathsByEnding[ending] { return found }
        }
        return nil
    }

    /// The longest first.
    private static func endings(of path: String) -> [String] {
        let parts = MemberPath.components(of: path)
        return parts.indices.map { parts[$0...].joined(separator: "/") }
    }

    private static func standardised(_ path: String) -> String { URL(filePath: path).absoluteURL.standardized.path }
}

extension NeighbourFiles {
    /// Empty unless a field of the project can name a file.
    init(_ set: FileSet, for project: Project?) {
        self =
            project?.form.fileFields.isEmpty == false ? NeighbourFiles(set) : NeighbourFiles()
    }
}
