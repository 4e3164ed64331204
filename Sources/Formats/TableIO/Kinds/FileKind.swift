package import QuorumCore

/// What a file is, judging by its content. Every command that refuses a file asks this, so that all say the same.
///
/// Plain text, CSV and JSON have no kind, and neither has a file that is not recognised.
package enum FileKind: Sendable, Hashable {
    case pdf
    case docx
    case webPage
    /// A format of documents or e-books that Quorum does not read, with its name.
    case otherDocument(Message)
    case slides
    case epub
    case image(String)
    case recording(String)
    /// A zip or tar archive of files.
    case archive
    /// An archive that Quorum cannot unpack.
    case otherArchive(String)
    /// One compressed stream, which may hold anything.
    case compressed(String)
    case sqlite
    /// A table that is not text: Excel, Parquet or Arrow.
    case binaryTable(Message)
    /// A spreadsheet format that Quorum does not read.
    case otherSpreadsheet(Message)
    /// A program, or data that only its own library reads.
    case otherData(Message)
    /// A small file that stands in for the real one, with the way to get that.
    case pointer(Message, remedy: Message)
    case zeros
    case conll
    /// A labeling tool's export, with the tool's name.
    case export(String)
    /// A timed transcript other than SRT, SBV and WebVTT.
    case transcript(String)
    /// A format of transcripts or captions that Quorum does not read.
    case otherTranscript(String)

    /// The number of leading bytes that decide a file's kind.
    package static let startLength = 1 << 12

    /// Fails if the file has no kind or cannot be read.
    ///
    /// - Parameter name: The user's name for the file. It only decides between kinds that look alike.
    package init?(path: String, name: String) {
        // Reading from a pipe would take its bytes away.
        guard case let file = SeekableFile(path), file.length > 0,
            let source = try? DescriptorSource(path, opening: file)
        else { return nil }
        let peekable = PeekableSource(source)
        guard let start = try? Array(peekable.peek(Self.startLength)) else { return nil }
        withExtendedLifetime(peekable) {}
        if Compression(start: start) == .zip, let members = try? ZipArchive.members(of: file, path: path),
            let kind = Self.ofZip(start: start, members: members)
        {
            self = kind
        } else {
            self.init(start: start, name: name)
        }
    }

    /// Like `init(path:name:)`, but any zip file is an `archive`.
    init?(start: [UInt8], name: String) {
        let suffix = name.split(separator: "/").last?.split(separator: ".").dropFirst().last?.lowercased() ?? ""
        guard let kind = Self.ofBinary(start, suffix: suffix) ?? Self.ofText(start, suffix: suffix) else { return nil }
        self = kind
    }

    /// The kind of a document that is stored as a zip file, or nil for an archive of files.
    static func ofZip(start: [UInt8], members: [String]) -> FileKind? {
        let hasTypes = members.contains("[Content_Types].xml")
        if members.contains(where: isWordBody) { return .docx }
        if members.contains("xl/workbook.xml") { return .binaryTable("an Excel workbook") }
        if members.contains("xl/workbook.bin") { return .otherSpreadsheet("an Excel workbook in binary form (.xlsb)") }
        if hasTypes, members.contains("ppt/presentation.xml") { return .slides }
        if members.contains("Contents/content.hpf") { return .document(format: "Hangul HWPX") }
        if hasTypes, members.contains(where: { $0.hasSuffix(".fpage") }) { return .document(format: "XPS") }
        if members.contains("META-INF/container.xml") { return .epub }
        if members.contains("Index/Document.iwa") { return .otherDocument("a Pages, Numbers or Keynote file") }
        if members.contains(where: { $0.hasSuffix("/data.pkl") }) { return .otherData("a PyTorch checkpoint") }
        guard members.contains("mimetype"), members.contains("content.xml") else { return nil }
        // OpenDocument stores its media type first, without compression.
        let type = start.prefix(128)
        if type.contains("opendocument.text".utf8) { return .otherDocument("an OpenDocument text (.odt)") }
        return type.contains("opendocument.presentation".utf8) ? .slides : .otherSpreadsheet("an OpenDocument file")
    }

    static func document(format: String) -> FileKind { .otherDocument("a document in the format \(format)") }

    static func book(format: String) -> FileKind { .otherDocument("an e-book in the format \(format)") }

    /// Word for the web names this part `document2.xml`.
    package static func isWordBody(_ member: String) -> Bool {
        member.hasPrefix("word/document") && member.hasSuffix(".xml")
    }
}
