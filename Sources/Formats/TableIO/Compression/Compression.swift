/// A compression format, detected from a file's magic bytes or suggested by its name.
package enum Compression: CaseIterable, Sendable {
    case gzip
    case zstandard
    case bzip2
    case xz
    case zip

    private var signatures: [[UInt8]] {
        switch self {
        case .gzip: [[0x1F, 0x8B, 0x08]]
        // pzstd starts with a skippable frame, which has 16 signatures.
        case .zstandard: [[0x28, 0xB5, 0x2F, 0xFD]] + (UInt8(0x50)...0x5F).map { [$0, 0x2A, 0x4D, 0x18] }
        // "BZh", the block size, then the magic of the first block or, in an empty file, of the end of the stream.
        case .bzip2:
            (UInt8(ascii: "1")...UInt8(ascii: "9")).flatMap { size in
                [[0x42, 0x5A, 0x68, size, 0x31, 0x41, 0x59], [0x42, 0x5A, 0x68, size, 0x17, 0x72, 0x45]]
            }
        case .xz: [[0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00]]
        case .zip: [[0x50, 0x4B, 0x03, 0x04], [0x50, 0x4B, 0x05, 0x06]]
        }
    }

    /// The suffixes of the format, as in `train.csv.gz`.
    package var extensions: [String] {
        switch self {
        case .gzip: ["gz", "gzip"]
        case .zstandard: ["zst", "zstd"]
        case .bzip2: ["bz2"]
        case .xz: ["xz"]
        case .zip: ["zip"]
        }
    }

    /// Whether the format can hold several files, whatever the name before its suffix says.
    package var isArchive: Bool {
        switch self {
        case .zip: true
        case .gzip, .zstandard, .bzip2, .xz: false
        }
    }

    /// The suffixes of all formats.
    package static let allExtensions = allCases.flatMap(\.extensions)
    /// The suffixes of the formats that hold exactly one file.
    package static let streamExtensions = allCases.filter { !$0.isArchive }.flatMap(\.extensions)

    /// The length of the longest signature.
    static let signatureLength = 7

    init?(start: some Collection<UInt8>) {
        guard let found = Self.allCases.first(where: { $0.signatures.contains { start.starts(with: $0) } }) else {
            return nil
        }
        self = found
    }

    /// Infers the format from the end of a file's name. Fails if the name has no compression suffix.
    package init?(path: String) {
        let suffix = path.lastExtension
        guard let found = Self.allCases.first(where: { $0.extensions.contains(suffix) }) else { return nil }
        self = found
    }

    /// Removes a compression suffix such as `.gz`, if there is one.
    package static func removingSuffix(from path: String) -> String {
        guard allExtensions.contains(path.lastExtension), let dot = path.lastIndex(of: ".") else { return path }
        return String(path[..<dot])
    }
}
