internal import DatasetReader
package import QuorumCore
internal import ServiceRecords
package import TableIO

/// A kind of file that can be imported: how to recognise it, and how to read it.
package struct ImportFormat: Sendable {
    /// The formats in the order in which they are tried. A file that matches none is read as a plain table.
    static let detectable: [ImportFormat] = [.recording, .picture] + detectableTexts

    private static let detectableTexts: [ImportFormat] =
        transcripts + [
            // Quorum's own exports of texts.
            .textExport,

            // Other labeling tools.
            .conll,
        ] + tools + [.traces, .exchanges, .squad, .untimedText, .lines]

    private static let all = TableFormat.allCases.map(table) + detectable

    package static let names = all.map(\.name)

    /// The formats that the API offers. Binary files need no such choice, because their content tells their format.
    package static let textNames = (TableFormat.allCases.filter(\.isText).map(table) + detectableTexts).map(\.name)

    /// The value of `--format`.
    package let name: String
    /// Completes "read as", such as "a Label Studio export".
    package let title: Message
    /// If set, the format is detected only in projects of this kind.
    var kind: TaskKind?
    /// Whether a table of texts can look the same, so that it is detected only where a transcript is expected.
    var resemblesTable = false
    /// Whether a file that matches is meant to be read in this format for this project.
    var suits: @Sendable (ImportInput, ImportContext) -> Bool = { _, _ in true }
    /// Decides from the name and the start of the file. The subject is what the user says that the file holds.
    let matches: @Sendable (ImportInput, ImportSubject) -> Bool
    /// Called once for each pass over the file. It may throw `ImportError`, `TableError` or `StoreError`.
    let open: @Sendable (ImportInput, ImportContext) async throws -> sending any ItemReader
}

extension ImportFormat {
    package init?(name: String) {
        guard let format = Self.all.first(where: { $0.name == name }) else { return nil }
        self = format
    }

    /// - Throws: `ImportError` if the file has no known format.
    init(detectedIn input: ImportInput, _ context: ImportContext) throws(ImportError) {
        if let found = FileKind(path: input.path, name: input.name), found.isPlaceholder(named: input.name) {
            throw ImportError(TableError(found, path: input.path, needing: .data))
        }
        let kind = context.project.form.plainKind
        let settings = context.settings
        let expectsTranscripts =
            kind == .transcription || context.project.asksForSegments || settings.transcripts.cut != nil
            || context.store == nil && context.isPreview
        if let format = Self.detectable.first(where: {
            ($0.kind == nil || $0.kind == kind) && (expectsTranscripts || !$0.resemblesTable)
                && $0.matches(input, settings.subject) && $0.suits(input, context)
        }) {
            self = format
        } else if expectsTranscripts, let found = FileKind(path: input.path, name: input.name),
            case .otherTranscript = found
        {
            throw ImportError(TableError(found, path: input.path, needing: .data))
        } else {
            self = .table(try input.tableFormat())
        }
    }

    /// Opens a reader, and reports any failure as one of the file.
    func reader(of input: ImportInput, _ context: ImportContext) async throws -> sending any ItemReader {
        do {
            return try await open(input, context)
        } catch let error as TableError {
            throw ImportError(error)
        } catch let error as DatasetError {
            throw ImportError(error.code, error.path, error.reason, isDiskFull: error.isDiskFull)
        }
    }

    /// A plain table, even if its columns look like another tool's.
    package static func table(_ format: TableFormat) -> ImportFormat {
        ImportFormat(name: format.rawValue, title: "a table") { _, _ in
            false
        } open: { input, context in
            try TableItemReader(input, format, context)
        }
    }
}
