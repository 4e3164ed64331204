internal import CArchive
private import CICU
internal import Glibc

/// Decodes the names in an archive.
///
/// Windows writes them in the code page of its language, and the archive does not say which. One name is too short to
/// tell, so all are examined together. In doubt it is code page 437, the default of the zip format.
struct EntryNames {
    private static let defaultEncoding = "ibm437"
    /// The code pages of Windows for the encodings that ICU can tell by their structure.
    private static let codePages = [
        "Shift_JIS": "windows-932", "GB18030": "GB18030", "Big5": "windows-950", "EUC-KR": "windows-949",
    ]
    private static let sampleBytes = 1 << 16

    private let zip: String?
    private var encoding: String?

    /// - Parameter zip: The archive's path, if it can be read a second time.
    init(zip: String?) { self.zip = zip }

    mutating func name(of entry: OpaquePointer) -> String {
        let bytes = Self.bytes(of: entry)
        if let text = String(validating: bytes, as: UTF8.self) { return text }
        let encoding = self.encoding ?? zip.flatMap { try? Self.encoding(ofZip: $0) } ?? Self.defaultEncoding
        self.encoding = encoding
        return Self.decoded(bytes, from: encoding) ?? Self.decoded(bytes, from: Self.defaultEncoding)
            ?? String(decoding: bytes, as: UTF8.self)
    }

    private static func encoding(ofZip path: String) throws(TableError) -> String? {
        let archive = try ArchiveReader(path: path)
        archive_read_support_format_zip_seekable(archive.handle)
        try archive.open()
        var sample: [UInt8] = []
        while sample.count < sampleBytes, let entry = try archive.next() {
            let name = bytes(of: entry)
            if String(validating: name, as: UTF8.self) == nil { sample += name + [0x0A] }
        }
        guard !looksLatin(sample) else { return nil }
        let letters = { (text: String) in text.unicodeScalars.filter { !$0.isASCII }.map(\.value) }
        // Kana and the common kanji of Shift JIS start with a byte that the other code pages use for rare characters.
        if let text = decoded(sample, from: "windows-932"),
            letters(text).allSatisfy({ (0x3000...0x9FFF).contains($0) || (0xFF01...0xFF5E).contains($0) })
        {
            return "windows-932"
        }
        if let text = decoded(sample, from: "ibm866"),
            letters(text).allSatisfy({ (0x410...0x451).contains($0) || $0 == 0x401 })
        {
            return "ibm866"
        }
        // ICU needs some dozen characters, and extensions would make it guess a Latin encoding.
        let words = sample.indices.filter { sample[$0] >= 0x80 || $0 > 0 && sample[$0 - 1] >= 0x80 }.map { sample[$0] }
        let text = Array(repeatElement(words, count: 1 + 1000 / words.count).joined())
        var name = [CChar](repeating: 0, count: 64)
        guard icu_detect_encoding(text, Int32(clamping: text.count), &name, 64) > 0 else { return nil }
        return codePages[String(decoding: name.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)]
    }

    /// In Latin scripts, accented letters are the lesser part of their words.
    private static func looksLatin(_ sample: [UInt8]) -> Bool {
        let high = sample.filter { $0 >= 0x80 }
        let words = sample.split { $0 < 0x40 }.filter { $0.contains { $0 >= 0x80 } }
        let areFew = high.count < 3 || 5 * high.count <= 2 * words.joined().count
        let neighbours = Swift.zip(sample, sample.dropFirst()).count { $0 >= 0x80 && $1 >= 0x80 }
        let areLettersOf437 = high.allSatisfy { $0 <= 0xA5 || $0 == 0xE1 }
        return areFew && (areLettersOf437 || 3 * neighbours < high.count)
    }

    private static func bytes(of entry: OpaquePointer) -> [UInt8] {
        guard let name = archive_entry_pathname_utf8(entry) ?? archive_entry_pathname(entry) else { return [] }
        return Array(UnsafeRawBufferPointer(start: name, count: strlen(name)))
    }

    private static func decoded(_ bytes: [UInt8], from encoding: String) -> String? {
        var text = [UInt8](repeating: 0, count: 4 * bytes.count)
        let written = text.withUnsafeMutableBytes {
            TextDecoder(encoding)?.decode(bytes[...], isLast: true, into: $0)?.written
        }
        return written.map { String(decoding: text[..<$0], as: UTF8.self) }
    }
}
