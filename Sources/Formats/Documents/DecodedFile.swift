internal import QuorumCore
internal import TableIO

/// A text file's content as valid UTF-8.
struct DecodedFile {
    let utf8: [UInt8]
    let encoding: String
    let warnings: [Message]

    /// Browsers read these declarations as the larger encoding, and pages rely on that.
    private static let supersets = [
        "ascii": "windows-1252", "us-ascii": "windows-1252", "iso-8859-1": "windows-1252", "latin1": "windows-1252",
        "iso-8859-9": "windows-1254", "gb2312": "gb18030", "gbk": "gb18030", "euc-kr": "windows-949",
        "ks_c_5601-1987": "windows-949", "tis-620": "windows-874",
    ]

    /// - Parameter encoding: nil to detect it.
    init(_ path: String, name: String, encoding: String?) throws(TableError) {
        let table: Table
        do {
            table = try TableReader.readText(path, encoding: encoding)
        } catch {
            throw TableError(error.code, name, error.reason)
        }
        guard case .utf8(let column) = table.columns[0].storage else { preconditionFailure("a text is one cell") }
        guard column.bytes.count <= Document.maxTextBytes else { throw Document.tooLong(name) }
        guard !column.bytes.prefix(FileKind.startLength).contains(0) else {
            throw TableError(.encoding, name, "it contains binary data, not text; check that it is the right file")
        }
        utf8 = Array(String(decoding: column.bytes, as: UTF8.self).utf8)
        self.encoding = table.encoding ?? "utf-8"
        // UTF-16 and UTF-32 are detected reliably.
        let guesses = self.encoding.hasPrefix("utf-") ? [] : table.notes.map(\.reason)
        warnings =
            guesses + (utf8 == column.bytes ? [] : ["bytes that are not valid UTF-8 were replaced with �"])
    }

    /// Uses the encoding that the page declares, unless it is valid Unicode: editors convert pages without changing
    /// the declaration.
    init(webPage path: String, name: String, encoding: String?) throws(TableError) {
        try self.init(path, name: name, encoding: encoding)
        let isUnicode = self.encoding.hasPrefix("utf-") && warnings.isEmpty && !utf8.contains(0x1B)
        guard encoding == nil, !isUnicode, let declared = Self.declaredEncoding(utf8.prefix(8192)),
            !declared.hasPrefix("utf"), TableReader.canDecode(declared),
            let file = try? DecodedFile(path, name: name, encoding: declared)
        else { return }
        self = file
    }

    /// Decodes a chapter of an e-book. It should be UTF-8 or UTF-16, but older ones declare other encodings.
    static func utf8(ofChapter bytes: [UInt8], encoding: String?) -> [UInt8] {
        let isWide = bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
        let repaired = Array(String(decoding: bytes, as: UTF8.self).utf8)
        let other = isWide ? "utf-16" : repaired == bytes ? nil : encoding ?? declaredEncoding(bytes.prefix(8192))
        return Array(
            (other.flatMap { TableReader.decode(bytes, from: $0) } ?? repaired).trimmingPrefix("\u{FEFF}".utf8))
    }

    /// Finds `<meta charset=…>`, its older form with `content=`, or `<?xml encoding=…?>`.
    private static func declaredEncoding(_ start: ArraySlice<UInt8>) -> String? {
        for tag in String(decoding: start, as: UTF8.self).lowercased().split(separator: "<") {
            guard tag.hasPrefix("meta") || tag.hasPrefix("?xml"),
                let key = tag.prefix(while: { $0 != ">" }).firstRange(
                    of: tag.hasPrefix("meta") ? "charset" : "encoding")
            else { continue }
            let value = tag[key.upperBound...].drop(while: " =\"'".contains).prefix { !" \"';/>?\n".contains($0) }
            if !value.isEmpty { return supersets[String(value)] ?? String(value) }
        }
        return nil
    }
}
