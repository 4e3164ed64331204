internal import Exporter
package import MediaStorage
package import NIOCore

/// An export or another folder as one uncompressed file. Members are sorted and carry no time or owner, so the bytes are reproducible.
package struct ExportArchive: Sendable {
    package typealias Member = (path: String, bytes: Int64)

    package let type: ArchiveType
    /// The archive's only top-level folder.
    private let root: String
    private let members: [Member]
    private let read: @Sendable (Member, _ body: (ByteBuffer) async throws -> Void) async throws -> Void

    init(_ export: LocalExport, as type: ArchiveType) {
        self.type = type
        root = export.manifest.slug
        members = export.files.map { (path: $0.path, bytes: $0.bytes) }.sorted { $0.path < $1.path }
        read = { try await MediaContent.file(path: "\(export.folder)/\($0.path)").read(length: $0.bytes, $1) }
    }

    /// The archive of a stored export; nil if there is no complete export under `prefix`, which ends in a slash.
    package init?(prefix: String, in media: any MediaStore, as type: ArchiveType) async throws {
        guard let bytes = try await media.bytes(of: prefix + Manifest.fileName) else { return nil }
        let manifest = try Manifest(json: bytes)
        var sizes: [String: Int64] = [:]
        try await media.list(prefix) { page in
            for entry in page { sizes[String(entry.key.dropFirst(prefix.count))] = entry.bytes }
        }
        let paths = try await manifest.paths(given: sizes.keys) { try await media.bytes(of: prefix + $0) }
        let members = paths.sorted().compactMap { path in sizes[path].map { (path: path, bytes: $0) } }
        guard members.count == paths.count else { return nil }
        self.init(manifest.slug, members: members, under: prefix, in: media, as: type)
    }

    /// The archive of stored files, whose paths follow `prefix`.
    ///
    /// - Parameter texts: Further files by their paths. They come first, and replace stored files of the same path.
    package init(
        _ root: String, members: [Member], under prefix: String, in media: any MediaStore,
        adding texts: [String: String] = [:], as type: ArchiveType
    ) {
        let added = Self(root, texts: texts, as: type)
        self.type = type
        self.root = root
        self.members = added.members + members.filter { texts[$0.path] == nil }
        read = { member, body in
            guard texts[member.path] == nil else { return try await added.read(member, body) }
            try await media.content(of: prefix + member.path).read(length: member.bytes, body)
        }
    }

    /// The archive of texts, by their paths.
    package init(_ root: String, texts: [String: String], as type: ArchiveType) {
        self.type = type
        self.root = root
        members = texts.map { (path: $0.key, bytes: Int64($0.value.utf8.count)) }.sorted { $0.path < $1.path }
        read = { member, body in try await body(ByteBuffer(string: texts[member.path] ?? "")) }
    }

    /// A name for the download. It needs no escaping in a header.
    package var fileName: String { "\(root).\(type.rawValue)" }

    /// The size in bytes.
    ///
    /// - Complexity: Linear in the number of files. It reads none of them.
    package var length: Int64 {
        var framing = type.makeFraming()
        var length: Int64 = 0
        for (path, size) in members {
            length += Int64(framing.beginMember(name: "\(root)/\(path)", size: size).count) + size
            length += Int64(framing.endMember(name: "\(root)/\(path)", size: size).count)
        }
        return length + Int64(framing.endArchive().count)
    }

    /// Passes the archive to `output`, one buffer at a time.
    package func write(to output: (ByteBuffer) async throws -> Void) async throws {
        var framing = type.makeFraming()
        for member in members {
            let name = "\(root)/\(member.path)"
            try await output(ByteBuffer(bytes: framing.beginMember(name: name, size: member.bytes)))
            var remaining = member.bytes
            try await read(member) { buffer in
                remaining -= Int64(buffer.readableBytes)
                guard remaining >= 0 else { throw Self.changed(member) }
                buffer.withUnsafeReadableBytes { framing.update(with: $0) }
                try await output(buffer)
            }
            guard remaining == 0 else { throw Self.changed(member) }
            try await output(ByteBuffer(bytes: framing.endMember(name: name, size: member.bytes)))
        }
        try await output(ByteBuffer(bytes: framing.endArchive()))
    }

    private static func changed(_ member: Member) -> PublishError {
        PublishError(.damaged, member.path, "it changed while it was being archived", remedy: "try again")
    }
}
