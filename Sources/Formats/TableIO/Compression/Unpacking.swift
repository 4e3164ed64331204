internal import QuorumCore

/// Removes the layers of compression around a file.
enum Unpacking {
    struct Unpacked {
        let source: PeekableSource
        /// The name that suggests the format: the path without its compression suffix, or a zip member's name.
        let name: String
        /// Random access to the same bytes, if available.
        let file: SeekableFile?
        let notes: [TableNote]
    }

    /// The limit on nested compression.
    private static let maxLayers = 4

    /// Returns the decompressed content, or the file itself if it is not compressed. Workbooks stay zipped.
    static func unpack(
        _ source: PeekableSource, of path: String, file: SeekableFile?, member: String? = nil
    ) throws(TableError) -> Unpacked {
        var found = Unpacked(source: source, name: path, file: file, notes: [])
        for _ in 0..<maxLayers {
            switch Compression(start: try found.source.peek(Compression.signatureLength)) {
            case nil: return found
            case .zip?:
                let start = Array(try found.source.peek(FileKind.startLength))
                let file = if let file = found.file { file } else { try SeekableFile(copying: found.source, of: path) }
                let members = try ZipArchive.members(of: file, path: path)
                if let kind = FileKind.ofZip(start: start, members: members) {
                    guard case .binaryTable = kind else { throw TableError(kind, path: path, needing: .table) }
                    return Unpacked(
                        source: PeekableSource(try DescriptorSource(path, opening: file)), name: found.name, file: file,
                        notes: found.notes)
                }
                found = try table(in: file, member.map { [$0] } ?? members, notes: found.notes, of: path)
            case let compression?:
                found = Unpacked(
                    source: PeekableSource(try compression.decompressing(found.source, of: path)),
                    name: Compression.removingSuffix(from: found.name), file: nil, notes: found.notes)
            }
        }
        throw tooManyLayers(path)
    }

    /// Returns the content of a compressed file such as a `.tar.gz`, or nil for a zip archive or an uncompressed file.
    static func decompressed(_ path: String) throws(TableError) -> (any ByteSource)? {
        var source = PeekableSource(DescriptorSource(path, descriptor: try InputFile.descriptor(of: path)))
        for layer in 0...maxLayers {
            guard let compression = Compression(start: try source.peek(Compression.signatureLength)),
                compression != .zip
            else { return layer == 0 ? nil : source }
            source = PeekableSource(try compression.decompressing(source, of: path))
        }
        throw tooManyLayers(path)
    }

    private static func tooManyLayers(_ path: String) -> TableError {
        TableError(.malformed, path, "it has more than \(maxLayers) layers of compression; unpack it first")
    }

    /// The members of a zip archive that are named like tables.
    static func tables(among members: [String]) -> [String] {
        members.filter { !Archive.isClutter($0) && (try? TableFormat(path: $0)) != nil }
    }

    /// Opens the only table in a zip archive or, if no name looks like a table's, the only file.
    private static func table(
        in file: SeekableFile, _ members: [String], notes: [TableNote], of path: String
    ) throws(TableError) -> Unpacked {
        let files = members.filter { !Archive.isClutter($0) }
        let tables = tables(among: members)
        let candidates = tables.isEmpty ? files : tables
        guard let table = candidates.first else {
            throw TableError(.empty, path, "the zip archive has no file in it; check the program that wrote it")
        }
        guard candidates.count == 1 else {
            let names = candidates.prefix(10).joined(separator: ", ") + (candidates.count > 10 ? ", …" : "")
            throw TableError(
                .unknownFormat, path,
                "the zip archive holds \(candidates.count) files (\(names)); unpack it and name the one to read")
        }
        let note = TableNote(.part, "only \(table) was read of the \(files.count) files in the zip archive")
        return Unpacked(
            source: PeekableSource(try ZipMember(table, in: file, path: path)), name: table, file: nil,
            notes: notes + (files.count > 1 ? [note] : []))
    }
}

extension TableReader {
    /// The names by which `TableOptions.member` selects the tables of a zip archive.
    package static func tables(inZip path: String) throws(TableError) -> [String] {
        Unpacking.tables(among: try ZipArchive.members(of: SeekableFile(path), path: path)).sorted()
    }
}
