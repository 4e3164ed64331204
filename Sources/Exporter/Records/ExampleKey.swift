import QuorumCore
package import ServiceRecords

/// Builds example keys, which are stable across formats and runs and are safe as file names.
///
/// A key is `FILENAME-SHA-ORDINAL`: a slug of the source's file name, twelve digits of the source's SHA-256, and the
/// chunk's position. It has no dot, because WebDataset splits member names at the first one.
package struct ExampleKey {
    private static let maxNameLength = 40
    private let prefix: String

    package init(in source: Source) {
        prefix = Self.slug(source.filename) + "-" + source.sha256.prefix(12) + "-"
    }

    package func key(of chunk: Chunk) -> String { prefix.appending(decimal: Int64(chunk.ordinal), width: 6) }

    /// The part that all keys of the source share, `FILENAME-SHA`.
    var sourceName: String { String(prefix.dropLast()) }

    /// A file's name without its folders and its extension.
    static func stem(of filename: String) -> String {
        var stem = Array(filename.utf8)
        if let slash = stem.lastIndex(where: { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\") }) {
            stem.removeSubrange(...slash)
        }
        if let dot = stem.lastIndex(of: UInt8(ascii: ".")), dot > 0 { stem.removeSubrange(dot...) }
        return String(decoding: stem, as: UTF8.self)
    }

    /// Replaces unsafe characters of the stem with `_`. Returns `source` if nothing is left.
    private static func slug(_ filename: String) -> String {
        var slug: [UInt8] = []
        for byte in stem(of: filename).utf8 where slug.count < maxNameLength {
            if isSafe(byte) {
                slug.append(byte)
            } else if slug.last != UInt8(ascii: "_") {
                slug.append(UInt8(ascii: "_"))
            }
        }
        while let last = slug.last, last == UInt8(ascii: "_") || last == UInt8(ascii: "-") { slug.removeLast() }
        let leadingSeparators = slug.prefix { $0 == UInt8(ascii: "_") || $0 == UInt8(ascii: "-") }.count
        slug.removeFirst(leadingSeparators)
        return slug.isEmpty ? "source" : String(decoding: slug, as: UTF8.self)
    }

    private static func isSafe(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"):
            true
        default: false
        }
    }
}
