internal import TableIO
internal import YAMLFiles

/// The codec with which Python decodes a file as Quorum did.
struct PythonCodec {
    /// Python's names for the encodings whose tables agree with those of ICU. Quorum reads Japanese, Korean and Chinese
    /// with the characters that Windows adds.
    private static let names: [String: String] = {
        let renamed = [
            "utf8": "utf-8", "shift_jis": "cp932", "euc-kr": "cp949", "big5": "cp950", "windows-874": "cp874",
        ]
        let unicode = ["utf-8", "utf-16le", "utf-16be", "utf-32le", "utf-32be"]
        let numbered =
            (1250...1258).flatMap { ["windows-\($0)", "cp\($0)"] } + [1, 2, 5, 7, 9, 15].map { "iso-8859-\($0)" }
        let others = ["latin1", "latin-1", "koi8-r", "ibm850", "ibm866", "macintosh", "cp932", "cp949", "gb18030"]
        return (unicode + numbered + others).reduce(into: renamed) { $0[$1] = $1 }
    }()
    /// The letters in which those tables differ.
    private static let differingLetters: [String: Unicode.Scalar] = [
        "windows-1253": "ª", "cp1253": "ª", "gb18030": "ḿ",
    ]

    let name: String

    /// Returns nil if Python has no codec that is known to give the same text.
    ///
    /// - Parameter text: The file's content as Quorum has decoded it.
    init?(for encoding: String, text: [UInt8]) {
        guard let name = Self.names[encoding] else { return nil }
        self.name = name
        guard !name.hasPrefix("utf-") else { return }
        let letter = Self.differingLetters[encoding]
        let scalars = String(decoding: text, as: UTF8.self).unicodeScalars
        if scalars.contains(where: { $0 == letter || Self.isUnportable($0) }) { return nil }
    }

    /// The argument of the loader, unless the codec is the default.
    var options: [YAMLNode.Member] { name == "utf-8" ? [] : [("encoding", .scalar(name))] }

    /// Converts a file's content to UTF-8 without a byte order mark. Returns nil if the content is invalid.
    static func text(of content: [UInt8], in encoding: String) -> [UInt8]? {
        let length = TableReader.byteOrderMarkLength(of: content)
        let bytes = length == 0 ? content : Array(content[length...])
        return encoding == "utf-8" || bytes.isEmpty ? bytes : TableReader.decode(bytes, from: encoding)
    }

    /// ICU maps unassigned bytes to control and private characters, which Python refuses. In IBM's code pages, ICU also
    /// swaps three control characters.
    private static func isUnportable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x1A, 0x1C, 0x7F...0x9F, 0xE000...0xF8FF: true
        default: false
        }
    }
}
