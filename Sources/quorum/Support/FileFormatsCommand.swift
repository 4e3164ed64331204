import ArgumentParser
import DatasetReader
import Foundation
import TableIO
import Transcripts

/// `quorum file-formats`: prints the formats and their extensions as JSON, for `make generate` and the tests.
struct FileFormatsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "file-formats", abstract: "Print the file formats and their extensions.", shouldDisplay: false)

    private struct TableEntry: Encodable {
        let name: String
        let title: String
        let extensions: [String]
    }

    private struct Listing: Encodable {
        let tables: [TableEntry]
        /// The extensions of each group of files, in lower case and without the dot.
        let groups: [String: [String]]
        /// The names of the layouts of corpora.
        let corpora: [String]
    }

    func run() throws {
        let tables = TableFormat.allCases
        let media = MediaFileType.allCases
        let shownImages = MediaFileType.extensionsByShownType.filter { $0.key.hasPrefix("image/") }
        let groups: [String: [String]] = [
            "tables": tables.flatMap(\.extensions),
            "text_tables": tables.filter(\.isText).flatMap(\.extensions),
            "transcript_tables": tables.filter(\.mayBeTranscript).flatMap(\.extensions),
            "transcripts": TranscriptFormat.fileExtensions,
            "captions": TranscriptFormat.captionExtensions,
            "texts": TableFormat.textExtensions,
            "conll": CoNLLFile.fileExtensions.sorted(),
            "compressions": Compression.streamExtensions,
            "archives": Archive.fileExtensions,
            "recordings": MediaFileType.recording.extensions,
            "with_sound": media.filter(\.mayHaveSound).flatMap(\.extensions),
            "images": MediaFileType.image.extensions,
            "shown_images": shownImages.values.joined().sorted(),
        ]
        let entries = tables.map { TableEntry(name: $0.rawValue, title: $0.title, extensions: $0.extensions) }
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        let listing = Listing(tables: entries, groups: groups, corpora: Corpus.Layout.allCases.map(\.rawValue))
        print(String(decoding: try encoder.encode(listing), as: UTF8.self))
    }
}
