package import QuorumCore

extension FileKind {
    /// What a command can use.
    package enum Need: Sendable {
        case recording, text, recordingOrText, table, data

        fileprivate var title: Message {
            switch self {
            case .recording: "a recording"
            case .text: "a text to cut"
            case .recordingOrText: "a recording or a text"
            case .table: "a table"
            case .data: "data to import"
            }
        }
    }

    /// Says what the file is, and what to do with it instead.
    package func refusal(needing need: Need) -> (problem: Message, remedy: Message) {
        switch self {
        case .pointer: ("this is \(title), not the file itself", remedy(need))
        case .otherDocument where need != .recording && need != .table, .otherArchive, .otherTranscript,
            .otherSpreadsheet where need == .table:
            ("this is \(title), which Quorum does not read", remedy(need))
        default: ("this is \(title), not \(need.title)", remedy(need))
        }
    }

    /// The extensions of files that people take for data sets. A server reads them, to say what they are.
    package static let commonExtensions = [
        "7z", "db", "doc", "docx", "epub", "htm", "html", "jpeg", "jpg", "ods", "odt", "pdf", "png", "pptx", "rar",
        "rtf", "sqlite", "xls", "dfxp", "exb", "flextext", "flk", "lrc", "scc", "smi", "srv3", "stl", "sub", "ttml",
        "azw", "azw3", "fb2", "mobi",
    ]

    /// Whether a download or checkout left this in the place of the file that its name promises.
    package func isPlaceholder(named name: String) -> Bool {
        switch self {
        case .pointer: true
        case .webPage:
            ![".htm", ".html", ".xhtml", ".md", ".markdown", ".txt", ".text"].contains(
                where: name.lowercased().hasSuffix)
        default: false
        }
    }

    /// Whether the file is text that the table readers can make sense of.
    var mayBeTable: Bool {
        switch self {
        case .conll, .export, .transcript, .otherTranscript: true
        default: false
        }
    }

    private var title: Message {
        switch self {
        case .pdf: "a PDF document"
        case .docx: "a Word document"
        case .webPage: "a web page"
        case .slides: "a slide presentation"
        case .epub: "an e-book"
        case .image(let format): "an image (\(format))"
        case .recording(let format): "binary audio or video (\(format))"
        case .archive: "an archive of files"
        case .otherArchive(let format): "a \(format) archive"
        case .compressed(let format): "a compressed file (\(format))"
        case .sqlite: "an SQLite database"
        case .zeros: "a file that begins with nothing but zeros"
        case .conll: "a file of tagged tokens (CoNLL or token lists)"
        case .export(let tool): "an export of \(tool)"
        case .transcript(let format), .otherTranscript(let format): "a timed transcript (\(format))"
        case .otherDocument(let title), .binaryTable(let title), .otherSpreadsheet(let title), .otherData(let title),
            .pointer(let title, _):
            title
        }
    }

    private func remedy(_ need: Need) -> Message {
        let importing: Message = "import it, on the project's page or with `quorum import`"
        // What to do once a document is in a format that Quorum reads.
        let asText: Message =
            switch need {
            case .recording: "upload it to a project for texts"
            case .table, .data:
                "upload it to a project for texts, or cut it into a table of passages with `quorum chunk`"
            case .text, .recordingOrText: "use that"
            }
        return switch self {
        case .pdf, .docx, .epub: asText
        case .webPage:
            "if it is an error or sign-in page, download the file itself, or else name it .html and \(asText)"
        case .otherDocument: "save it as DOCX, EPUB, PDF or plain text, and \(asText)"
        case .slides: "export it as PDF, and \(asText)"
        case .image: "Quorum labels recordings and texts, so run OCR first if it shows a text"
        case .recording where need == .table: "upload it to a project for recordings, or list it in a table's column"
        case .recording: "upload it to a project for recordings, or pass `\(option: .kind, "audio")` to `quorum chunk`"
        case .archive: "unpack it and name its files, or \(importing)"
        case .otherArchive: "unpack it, or pack its files as zip or tar"
        case .compressed: "unpack it or, if it holds a table or an archive, \(importing)"
        case .sqlite: "export a table of it as CSV, for example with `sqlite3 -header -csv`"
        case .binaryTable: "\(importing), or save it as CSV"
        case .otherSpreadsheet: need == .table ? "save it as .xlsx or CSV" : "save it as .xlsx or CSV, and import that"
        case .otherData:
            need == .table ? "save the data as CSV, JSON Lines or Parquet" : "check that it is the right file"
        case .pointer(_, let remedy): remedy
        case .zeros: "a download or copy was probably interrupted, so get the file again"
        case .conll, .export: "\(importing), which keeps its labels"
        case .otherTranscript: "convert it to SRT, WebVTT or a table with start, end and text, and import that"
        case .transcript: "\(importing), which joins it with its recording"
        }
    }
}

extension TableError {
    /// The error for a file that is not what a command needs.
    package init(_ kind: FileKind, path: String, needing need: FileKind.Need) {
        let (problem, remedy) = kind.refusal(needing: need)
        self.init(.unknownFormat, path, "\(problem); \(remedy)")
    }
}
