internal import QuorumCore
internal import Tar

/// Reads a WebDataset shard: a tar file in which consecutive members named `KEY.EXTENSION` form one sample.
///
/// The key is the path up to the first dot of the file name. Dotfiles are skipped. Each sample becomes a row with:
/// - `__key__`;
/// - a column for each key of its `.json` object;
/// - a column for each text member such as `.txt` or `.cls`, numeric if a `.cls` holds an integer;
/// - `EXTENSION.digest` for any other member, whose content stays in the archive.
package struct WebDatasetReader {
    package struct Shard {
        package let table: Table
        /// The byte range of each row's recording in the archive, if it has one.
        package let recordings: [Range<Int>?]
    }

    private static let textExtensions: Set<String> = [
        "txt", "text", "transcript", "caption", "cls", "cls2", "index", "lang", "id",
    ]

    /// An incremental hash function for binary members.
    package struct Digest {
        let update: ([UInt8]) -> Void
        let finish: () -> String

        package init(update: @escaping ([UInt8]) -> Void, finish: @escaping () -> String) {
            self.update = update
            self.finish = finish
        }
    }

    /// The size limit for JSON and text members, which are read into memory.
    private static let maxTextLength = 1 << 28

    private let path: String
    private let digest: () -> Digest
    private var parser: JSONLinesParser
    private var recordingRanges: [Range<Int>?] = []
    private var sample: Sample?
    /// Hashes of the sample keys seen so far.
    private var seenKeys: Set<Int> = []

    /// The sample being read. It is assembled as one JSON object, so that `parser` infers the columns and their types.
    fileprivate struct Sample {
        let key: String
        /// The object's members so far, without the braces.
        var line: [UInt8] = []
        var recording: Range<Int>?
    }

    /// - Parameter digest: creates a new hasher for each binary member.
    package static func read(_ path: String, digest: @escaping () -> Digest) throws(TableError) -> Shard {
        var reader = WebDatasetReader(path: path, digest: digest, parser: JSONLinesParser(path: path))
        let archive = try TarInput(path)
        while let member = try archive.next() { try reader.add(member, of: archive) }
        try reader.endSample()
        return Shard(table: try reader.parser.finish(), recordings: reader.recordingRanges)
    }

    private init(path: String, digest: @escaping () -> Digest, parser: JSONLinesParser) {
        self.path = path
        self.digest = digest
        self.parser = parser
    }

    private mutating func add(_ member: TarReader.Member, of archive: TarInput) throws(TableError) {
        let folder = member.name.lastIndex(of: "/").map { member.name[...$0] } ?? ""
        let base = member.name[folder.endIndex...]
        guard !base.hasPrefix(".") else { return }
        guard let dot = base.firstIndex(of: ".") else {
            throw TableError(
                .malformed, path,
                "member '\(member.name)' is not named KEY.EXTENSION, as WebDataset requires; rename it or leave it out")
        }
        let key = String(folder + base[..<dot])
        if sample?.key != key {
            try endSample()
            guard seenKeys.insert(key.hashValue).inserted else {
                throw TableError(
                    .malformed, path,
                    "the members of sample '\(key)' are not consecutive, so a loader would read them as several "
                        + "samples; pack the archive in order (tar --sort=name)")
            }
            sample = Sample(key: key)
            sample?.append("__key__", text: key)
        }
        try add(String(base[base.index(after: dot)...]).lowercased(), member, archive)
    }

    private mutating func add(
        _ fileExtension: String, _ member: TarReader.Member, _ archive: TarInput
    ) throws(TableError) {
        if fileExtension == "json" || fileExtension.hasSuffix(".json") {
            let trimmed = try text(of: member, archive).trimmingSpace()
            guard trimmed.first == UInt8(ascii: "{"), trimmed.last == UInt8(ascii: "}") else {
                throw TableError(.malformed, path, "member '\(member.name)' is not a JSON object; write it as one")
            }
            let members = trimmed.dropFirst().dropLast().trimmingSpace()
            if !members.isEmpty { sample?.append(members: members) }
        } else if Self.textExtensions.contains(
            fileExtension.split(separator: ".").last.map(String.init) ?? fileExtension)
        {
            let text = try text(of: member, archive).trimmingSpace()
            guard isUTF8(Array(text).span) else {
                throw TableError(.encoding, path, "member '\(member.name)' is not UTF-8; save it as UTF-8")
            }
            if fileExtension.hasSuffix("cls") || fileExtension.hasSuffix("cls2"),
                Int64(String(decoding: text, as: UTF8.self)) != nil
            {
                sample?.append(fileExtension, raw: text)
            } else {
                sample?.append(fileExtension, text: String(decoding: text, as: UTF8.self))
            }
        } else {
            let digest = digest()
            try archive.forEachChunk(member.range, digest.update)
            sample?.append(fileExtension + ".digest", text: digest.finish())
            guard MediaFileType(fileExtension: fileExtension) == .recording else { return }
            guard !archive.isCopy else {
                throw TableError(
                    .malformed, path, "recordings cannot be read from a compressed archive; unpack it to a .tar first"
                )
            }
            if sample?.recording == nil { sample?.recording = member.range }
        }
    }

    private func text(of member: TarReader.Member, _ archive: TarInput) throws(TableError) -> [UInt8] {
        guard member.range.count <= Self.maxTextLength else {
            throw TableError(
                .malformed, path,
                "member '\(member.name)' is a text of \(member.range.count) bytes, over the limit of "
                    + "\(Self.maxTextLength); change its extension if it is not text")
        }
        return try archive.bytes(member.range)
    }

    private mutating func endSample() throws(TableError) {
        guard let finished = sample else { return }
        sample = nil
        recordingRanges.append(finished.recording)
        do {
            try ([UInt8(ascii: "{")] + finished.line + [UInt8(ascii: "}")]).withUnsafeBufferPointer {
                (line) throws(TableError) in try parser.consume(line)
            }
        } catch {
            let problem = error.message.split(separator: ": ", maxSplits: 1).last ?? ""
            throw TableError(.malformed, path, "sample '\(finished.key)': \(problem)", row: error.row)
        }
    }
}

extension WebDatasetReader.Sample {
    fileprivate mutating func append(members: ArraySlice<UInt8>) {
        if !line.isEmpty { line.append(.comma) }
        // Replacing newlines is safe: inside JSON strings they are escaped.
        line.append(contentsOf: members.lazy.map { $0 == .lineFeed || $0 == .carriageReturn ? .space : $0 })
    }

    fileprivate mutating func append(_ name: String, raw: ArraySlice<UInt8>) {
        appendName(name)
        line.append(contentsOf: raw)
    }

    fileprivate mutating func append(_ name: String, text: String) {
        appendName(name)
        line.appendJSONString(text)
    }

    private mutating func appendName(_ name: String) {
        if !line.isEmpty { line.append(.comma) }
        line.appendJSONString(name)
        line.append(.colon)
    }
}

extension Collection<UInt8> where Self: BidirectionalCollection, SubSequence == ArraySlice<UInt8> {
    fileprivate func trimmingSpace() -> ArraySlice<UInt8> {
        var slice = self[...]
        while let byte = slice.first, byte <= 0x20 { slice.removeFirst() }
        while let byte = slice.last, byte <= 0x20 { slice.removeLast() }
        return slice
    }
}
