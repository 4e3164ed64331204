import Documents
import FileHashing
import Foundation
import QuorumCore
import TableIO
import Transcripts

/// Detects a source's medium from its first bytes and its name, and hashes its content.
struct SourceSniffer: Sendable {
    private let path: String
    private let name: String
    private let head: [UInt8]
    /// Whether the first bytes are free of control characters, as in UTF-8 or another byte-oriented encoding.
    private let looksLikeText: Bool
    /// Whether the first bytes look like UTF-16 or UTF-32.
    private let isWideText: Bool
    private let hasExplicitEncoding: Bool
    /// Whether the user chose a table's column, and so knows what the file is.
    private let hasExplicitColumn: Bool

    private static let headLength = 4096

    init(_ input: ChunkInput, encoding: String? = nil, column: String? = nil) throws(ChunkingError) {
        head = try InputFile(path: input.path).first(Self.headLength)
        guard !head.isEmpty else {
            throw ChunkingError(
                .emptyFile, path: input.name, "it is empty (0 bytes)", remedy: "check that it was copied completely")
        }
        path = input.path
        name = input.name
        isWideText = TableReader.isWideText(head)
        hasExplicitEncoding = encoding != nil
        hasExplicitColumn = column != nil
        // White space (0x09...0x0D) and ESC, which ISO 2022 encodings use, are the only control characters allowed.
        // A NIST SPHERE file has a header of text, and µ-law samples can pass for more.
        looksLikeText =
            !head.starts(with: "NIST_1A".utf8)
            && head.allSatisfy { $0 >= 0x20 && $0 != 0x7F || (0x09...0x0D).contains($0) || $0 == 0x1B }
    }

    /// Returns the file's SHA-256 in hexadecimal.
    func digest(_ cancellation: Cancellation) throws(ChunkingError) -> String {
        do {
            return try FileSHA256(path: path, isCancelled: { cancellation.isCancelled }).hexadecimal
        } catch {
            switch error {
            case .cannotOpen(let code): throw InputFile.openError(path, code)
            case .cannotRead(let code): throw InputFile.readError(path, code)
            case .cancelled: throw Cancellation.error(name)
            }
        }
    }

    /// Returns a text's format, or nil for a recording. Detects the medium if none was requested.
    ///
    /// - Throws: `ChunkingError` if the content is not of the requested medium, or of neither.
    func textFormat(of input: ChunkInput) throws(ChunkingError) -> TextFormat? {
        let suffix = URL(fileURLWithPath: input.name).pathExtension.lowercased()
        let named = TextFormat(fileName: input.name)
        let isNamedRecording = MediaFileType(fileExtension: suffix)?.mayHaveSound == true
        let medium = input.kind ?? (isNamedRecording ? .audio : named != nil && !suffix.isEmpty ? .text : nil)
        if let kind = FileKind(path: path, name: name) { return try textFormat(of: input, kind, expected: medium) }
        let isText = looksLikeText || isWideText
        switch medium {
        case .audio where looksLikeText: throw textInsteadOfAudio(input, suffix)
        case .audio: return nil
        case .text where DocumentFormat(fileName: input.name)?.isBinary == true: return named
        case .text where isText || hasExplicitEncoding || input.kind == .text && !head.contains(0): break
        case .text:
            throw ChunkingError(
                .notText, path: input.name, "it contains binary data, not text",
                remedy: "save it as UTF-8 text, or pass `\(option: .kind, "audio")` if it is a recording")
        case nil where !looksLikeText:
            if (try? TableFormat(path: input.name)) != nil { throw .noByteOffsets(input.name) }
            return nil
        case nil where suffix.isEmpty: break
        case nil:
            let tables = TableFormat.listedExtensions(of: TableFormat.allCases.filter(\.isText))
            throw ChunkingError(
                .notText, path: input.name, "it contains text, but .\(suffix) is not a supported text format",
                remedy: "use .txt, .md, .html, .docx, .epub, .pdf, .srt, .vtt or a table (\(tables)), "
                    + "or pass `\(option: .kind, "text")` to split it as plain text")
        }
        guard named == nil || named == .document(.plain) else { return named }
        // Captions are often saved as .txt.
        let text = head.trimmingPrefix("\u{FEFF}".utf8)
        return !Captions.recognises(text) ? .document(.plain) : text.starts(with: "WEBVTT".utf8) ? .webVTT : .subRip
    }

    /// The content decides, whatever the name says.
    private func textFormat(
        of input: ChunkInput, _ kind: FileKind, expected: MediaKind?
    ) throws(ChunkingError) -> TextFormat? {
        let named = TextFormat(fileName: input.name)
        switch kind {
        case .recording where expected != .text: return nil
        // A recording may begin with padding.
        case .zeros where expected != .text && input.name.lowercased().hasSuffix(".mp3"): return nil
        case _ where input.kind == .audio: break
        case .conll, .export, .transcript, .otherTranscript:
            if hasExplicitColumn, named?.isTable == true { return named }
        default: if let format = DocumentFormat(kind, fileName: input.name) { return .document(format) }
        }
        let need: FileKind.Need = expected == .audio ? .recording : expected == .text ? .text : .recordingOrText
        let (problem, remedy) = kind.refusal(needing: need)
        throw ChunkingError(expected == .audio ? .notAudio : .notText, path: input.name, problem, remedy: remedy)
    }

    private func textInsteadOfAudio(_ input: ChunkInput, _ suffix: String) -> ChunkingError {
        guard suffix.isEmpty || TextFormat(fileName: input.name) == nil else {
            return ChunkingError(
                .notAudio, path: input.name, "it contains text, not sound",
                remedy: "import it if it is a recording's transcript, or else upload it to a project for texts")
        }
        let name: Message = suffix.isEmpty ? "" : ", though its name ends in .\(suffix)"
        return ChunkingError(
            .notAudio, path: input.name, "it contains text, not sound\(name)",
            remedy: "use a recording, or rename it to .txt to split it as text")
    }
}
