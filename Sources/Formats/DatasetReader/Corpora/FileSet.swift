internal import DurableFiles
internal import Foundation
package import QuorumCore
internal import TableIO

/// The files of a folder or an archive, on disk and without clutter.
///
/// Archives among them are unpacked too, one level deep: `a/shard.tar` gives members such as `a/shard.tar/1.flac`.
package final class FileSet {
    /// The name that the user knows.
    package let name: String
    /// Paths relative to the set, sorted.
    package private(set) var members: [String] = []
    /// Whether its manifests may name files outside of it.
    let reachesOutside: Bool
    /// Whether it stands for a manifest that was named by itself.
    package let isSingleFile: Bool

    /// What the user is told about failures.
    package let origin: String
    private var paths: [String: String] = [:]
    private let scratchParent: String
    private var scratch: ScratchFolder?
    private var scratchEntries = 0
    private var allowance = Archive.Allowance()

    /// Returns nil if the path is neither a folder nor an archive.
    ///
    /// - Parameters:
    ///   - scratchFolder: Where archives are unpacked.
    ///   - readsLocalFiles: Whether a manifest may name any file on this machine.
    package init?(_ path: String, named name: String?, scratchFolder: String, readsLocalFiles: Bool) throws {
        let isFolder = Self.attributes(of: path)?.type == .typeDirectory
        let isUnnamedArchive =
            MemberPath.fileExtension(of: path).isEmpty && FileKind(path: path, name: path) == .archive
        guard isFolder || Self.isArchive(path) && Self.isFile(path) || isUnnamedArchive else { return nil }
        self.name = name ?? URL(filePath: path).absoluteURL.standardizedFileURL.lastPathComponent
        origin = path
        scratchParent = scratchFolder
        isSingleFile = false
        reachesOutside = isFolder && readsLocalFiles
        if isFolder {
            // A pipe or a device could be read for ever.
            for member in try FolderListing(path).files
            where !Archive.isClutter(member) && Self.attributes(of: path + "/" + member)?.type == .typeRegular {
                paths[member] = path + "/" + member
            }
        } else if let kind = FileKind(path: path, name: self.name), kind.isPlaceholder(named: self.name) {
            throw TableError(kind, path: path, needing: .data)
        } else {
            try unpack(path, as: "", isPacked: true)
        }
        for member in paths.keys.sorted() where Self.isArchive(member) {
            guard let archive = paths.removeValue(forKey: member) else { continue }
            try unpack(archive, as: member + "/", isPacked: isFolder)
        }
        members = paths.keys.sorted()
    }

    /// A set of one file.
    package init(file path: String, named name: String?, scratchFolder: String, readsLocalFiles: Bool) {
        let known = name ?? URL(filePath: path).absoluteURL.standardizedFileURL.path
        self.name = MemberPath.folder(of: known).split(separator: "/").last.map(String.init) ?? ""
        origin = path
        scratchParent = scratchFolder
        isSingleFile = true
        reachesOutside = readsLocalFiles
        members = [MemberPath.name(of: known)]
        paths = [members[0]: path]
    }

    /// The listed files of a folder. Archives among them stay packed.
    init(folder: String, files: [String], readsLocalFiles: Bool) {
        name = URL(filePath: folder).absoluteURL.standardizedFileURL.lastPathComponent
        origin = folder
        scratchParent = NSTemporaryDirectory()
        isSingleFile = false
        reachesOutside = readsLocalFiles
        members = files.filter { !Archive.isClutter($0) && Self.isFile(folder + "/" + $0) }
        paths = Dictionary(uniqueKeysWithValues: members.map { ($0, folder + "/" + $0) })
    }

    /// The folder around all members, which archives often have. It ends in a slash, or is empty.
    package private(set) lazy var commonFolder = MemberPath.commonFolder(of: members)

    /// The paths of its recordings, without their extensions.
    package private(set) lazy var recordingStems = Set(members.filter(Recording.isRecording).map(MemberPath.stem))

    /// The split that a member's path names. A folder around the whole set counts only if a split is all that it is
    /// named after, since `test-data/train.csv` is no test split.
    package func split(of member: String, byFileName: Bool) -> String? {
        let inner = String(decoding: member.utf8.dropFirst(commonFolder.utf8.count), as: UTF8.self)
        return (byFileName ? SplitName.of(inner) : SplitName.ofFolders(inner))
            ?? ([name] + MemberPath.components(of: commonFolder)).last { SplitWords.ordered.contains($0.lowercased()) }
    }

    package func contains(_ member: String) -> Bool { paths[member] != nil }

    /// - Precondition: It is a member.
    package func path(of member: String) -> String { paths[member]! }

    package func size(of member: String) -> Int64 { Self.attributes(of: path(of: member))?.size ?? 0 }

    /// The member's content as text, in any encoding.
    package func text(of member: String, encoding: String?) throws(CorpusError) -> String {
        do {
            return try TextFile.intact(path(of: member), encoding: encoding)
        } catch {
            throw corpusError(error.code, in: member, error.reason, isDiskFull: error.isDiskFull)
        }
    }

    func lines(of member: String, encoding: String?) throws(CorpusError) -> [Substring] {
        TextFile.lines(ofAnyPlatform: try text(of: member, encoding: encoding))
    }

    /// - Parameter row: zero-based.
    package func corpusError(
        _ code: String, in member: String, row: Int? = nil, field: String? = nil, _ message: Message,
        isDiskFull: Bool = false
    ) -> CorpusError {
        CorpusError(
            code, isSingleFile || member.isEmpty ? origin : "\(origin): \(member)", row: row.map { $0 + 1 },
            field: field, message, isDiskFull: isDiskFull)
    }

    /// Allows `store` to write what is embedded in a member, which may be compressed.
    func allowContent(of member: String) {
        let isUnpacked = scratch.map { path(of: member).hasPrefix($0.path + "/") } ?? false
        if !isUnpacked { allowance.add(packedBytes: size(of: member)) }
    }

    /// Writes a file that lasts as long as the set, and returns its path.
    func store(_ bytes: ArraySlice<UInt8>) throws -> String {
        try allowance.take(Int64(bytes.count), of: origin)
        let path = try newScratchPath()
        try Archive.Allowance.checkFreeSpace(for: Int64(bytes.count), in: MemberPath.folder(of: path), of: origin)
        let file = try OutputFile(creating: path)
        try file.write(Array(bytes))
        try file.close()
        return path
    }

    /// - Parameter isPacked: Whether the archive is a file of the user's, as opposed to one that was unpacked.
    private func unpack(_ archive: String, as prefix: String, isPacked: Bool) throws {
        if isPacked { allowance.add(packedBytes: Self.attributes(of: archive)?.size ?? 0) }
        let folder = try newScratchPath()
        try FolderTree.makeParent(of: folder + "/file")
        do {
            for member in try Archive.unpack(archive, into: folder, &allowance) {
                paths[prefix + member] = folder + "/" + member
            }
        } catch {
            let place = prefix.isEmpty ? origin : "\(origin): \(prefix.dropLast())"
            throw CorpusError(error.code.rawValue, place, error.reason, isDiskFull: error.isDiskFull)
        }
    }

    private func newScratchPath() throws -> String {
        let folder = try scratch ?? ScratchFolder(in: scratchParent, purpose: "unpacked")
        scratch = folder
        scratchEntries += 1
        return "\(folder.path)/\(scratchEntries)"
    }

    /// Follows links.
    private static func attributes(of path: String) -> (type: FileAttributeType, size: Int64)? {
        var status = stat()
        guard stat(path, &status) == 0 else { return nil }
        let types: [mode_t: FileAttributeType] = [S_IFDIR: .typeDirectory, S_IFREG: .typeRegular]
        return (types[status.st_mode & S_IFMT] ?? .typeUnknown, Int64(status.st_size))
    }

    /// A table's name, as in `train.csv.zip`, makes a zip archive a compressed table.
    package static func isArchive(_ name: String) -> Bool {
        Archive.fileExtension(of: name) != nil && (try? TableFormat(path: name)) == nil
    }

    package static func isFile(_ path: String) -> Bool { attributes(of: path)?.type == .typeRegular }

    package static func isSameFile(_ a: String, _ b: String) -> Bool {
        var first = stat()
        var second = stat()
        return stat(a, &first) == 0 && stat(b, &second) == 0
            && (first.st_dev, first.st_ino) == (second.st_dev, second.st_ino)
    }
}
