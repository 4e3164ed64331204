internal import QuorumCore

extension FileKind {
    /// Each character of a signature is one byte.
    private static let signatures: [(offset: Int, bytes: String, kind: FileKind)] = [
        (0, "SQLite format 3\0", .sqlite),
        (0, "PAR1", .binaryTable("a Parquet file")),
        (0, "ARROW1", .binaryTable("an Arrow file")),
        (0, "\u{89}PNG", .image("PNG")),
        (0, "\u{FF}\u{D8}\u{FF}", .image("JPEG")),
        (0, "GIF8", .image("GIF")),
        (0, "II*\0", .image("TIFF")),
        (0, "MM\0*", .image("TIFF")),
        (8, "WEBP", .image("WebP")),
        (4, "ftypheic", .image("HEIC")),
        (4, "ftypmif1", .image("HEIC")),
        (4, "ftypavif", .image("AVIF")),
        (0, "AT&TFORM", .image("DjVu")),
        (0, "7z\u{BC}\u{AF}", .otherArchive("7z")),
        (0, "Rar!\u{1A}\u{07}", .otherArchive("RAR")),
        (257, "ustar", .archive),
        (60, "BOOKMOBI", .book(format: "Kindle (MOBI, AZW)")),
        (0, "\u{EA}DRMION", .book(format: "Kindle (KFX)")),
        (0, "CONT\u{02}\0", .book(format: "Kindle (KFX)")),
        (60, "TEXtREAd", .book(format: "PalmDOC")),
        (0, "ITOLITLS", .book(format: "Microsoft Reader (LIT)")),
        (0, "ITSF", .document(format: "CHM")),
        (0, "\u{FF}WPC", .document(format: "WordPerfect")),
        (0, "\u{7F}ELF", .otherData("a program")),
        (0, "MZ\u{90}\0", .otherData("a program")),
        (0, "\u{93}NUMPY", .otherData("a NumPy array")),
        (0, "\u{89}HDF", .otherData("an HDF5 file")),
        (0, "\u{80}\u{04}\u{95}", .otherData("a Python pickle")),
        (0, "\u{80}\u{05}\u{95}", .otherData("a Python pickle")),
        (0, "$FL2", .otherData("an SPSS file")),
        (0, "\0\u{05}\u{16}\u{07}", .pointer("a macOS resource file", remedy: "use the file whose name lacks the ._")),
        (8, "WAVE", .recording("WAV")),
        (8, "AIF", .recording("AIFF")),
        (8, "AVI ", .recording("AVI")),
        (0, "fLaC", .recording("FLAC")),
        (0, "OggS", .recording("Ogg")),
        (0, "ID3", .recording("MP3")),
        (0, "\u{FF}\u{FB}", .recording("MP3")),
        (0, "\u{FF}\u{F3}", .recording("MP3")),
        (4, "ftyp", .recording("MP4")),
        (0, "\u{1A}\u{45}\u{DF}\u{A3}", .recording("Matroska or WebM")),
        (0, "\u{30}\u{26}\u{B2}\u{75}", .recording("WMA")),
        (0, "#!AMR", .recording("AMR")),
    ]

    static func ofBinary(_ start: [UInt8], suffix: String) -> FileKind? {
        func has(_ signature: String, at offset: Int = 0) -> Bool {
            start.dropFirst(offset).starts(with: signature.unicodeScalars.map { UInt8($0.value) })
        }
        // Readers of PDF allow other bytes before its header.
        if has("%PDF-") || suffix == "pdf" && start.prefix(1024).contains("%PDF-".utf8) { return .pdf }
        // Its header is text, and µ-law samples can pass for more.
        if has("NIST_1A") { return .recording("NIST SPHERE") }
        if has("STL25.01", at: 3) || has("STL30.01", at: 3) { return .otherTranscript("EBU STL") }
        if has("\u{D0}\u{CF}\u{11}\u{E0}") { return ofCompoundFile(suffix, isWord: has("\u{EC}\u{A5}", at: 512)) }
        switch Compression(start: start) {
        case .zip?: return .archive
        case let compression?: return .compressed(String(describing: compression))
        case nil: break
        }
        // A text may begin with the letters of a signature.
        guard start.contains(where: { $0 < .tab || $0 == 0x1A }) else { return nil }
        if let match = signatures.first(where: { has($0.bytes, at: $0.offset) }) { return match.kind }
        // Only after the signatures, because quiet 16-bit samples look like UTF-16.
        guard !TableReader.isWideText(start) else { return nil }
        if has("BM"), has("\0\0\0\0", at: 6) { return .image("BMP") }
        return start.count == startLength && start.allSatisfy { $0 == 0 } ? .zeros : nil
    }

    /// Office 97 to 2003 uses this container, and so does every Office file that has a password.
    private static func ofCompoundFile(_ suffix: String, isWord: Bool) -> FileKind {
        if isWord || ["doc", "dot", "docx"].contains(suffix) {
            return .otherDocument("a Word document of the old format (.doc) or one with a password")
        }
        return switch suffix {
        case "ppt", "pps", "pptx": .slides
        case "hwp": .document(format: "Hangul HWP")
        case "wps": .document(format: "WPS")
        case "pub": .document(format: "Publisher")
        case "msg": .otherDocument("an Outlook message")
        default: .otherSpreadsheet("an Excel workbook of the old format (.xls) or one with a password")
        }
    }
}
