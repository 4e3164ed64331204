import AudioChunker
import DatasetReader
import Foundation
import LabelStore
import QuorumCore
import ServiceRecords
import TableIO
import Transcripts

/// Something that `quorum predict` reads items from.
enum PredictionInput: Sendable {
    /// A recording to cut into chunks, or a text to split into passages.
    case file(String, MediaKind)
    /// - Parameter rows: Is 0 until the table has been checked.
    case table(String, rows: Int)
    /// A folder that `quorum chunk` wrote.
    case chunks(String)
    case version(DatasetVersion, LabelStore)
}

/// Finds the inputs that paths stand for.
package struct InputFinder {
    private static let textExtensions = Set(["txt", "text", "md", "markdown"] + TranscriptFormat.captionExtensions)

    let kind: TaskKind
    let media: Set<MediaKind>
    let out: String
    let status: any PredictionStatus

    /// - Throws: `PredictionError` if there is nothing at the path that the model can take.
    func inputs(at path: String) throws -> [PredictionInput] {
        try Self.checkExists(path)
        if FilePattern.isFolder(path) { return try inputs(in: path) }
        guard !Self.isSameFile(path, out) else {
            throw PredictionError(
                "usage", "\(path): it is both an input and the output; choose another --out", path: path)
        }
        // The chunker reads far more formats than it has extensions for.
        let input = Self.input(at: path) ?? .file(path, media.contains(.audio) ? .audio : .text)
        guard accepts(input) else { throw unsuitable(path) }
        return [input]
    }

    /// The error for an input that is a recording although the model needs texts, or the other way round.
    func unsuitable(_ path: String) -> PredictionError {
        let problem =
            if !media.contains(.text) {
                "transcribing needs recordings; for texts, give the question with --project, --labels, --scale or --kind"
            } else if kind.hasTextPair {
                "a comparison needs pairs of texts; give a table with the columns a and b"
            } else {
                "this question needs texts or tables; for a transcript, leave out the question"
            }
        return PredictionError("usage", "\(path): \(problem)", path: path)
    }

    static func checkExists(_ path: String) throws {
        guard FilePattern.exists(path) else {
            throw PredictionError("not_found", "\(path): there is no such file or folder; check the path", path: path)
        }
    }

    /// The recordings in a folder, by their paths within it.
    static func recordings(in folder: String) throws -> [String] {
        try FolderListing(folder).files.filter {
            MediaFileType(path: $0)?.mayHaveSound == true
        }.sorted()
    }

    private func inputs(in folder: String) throws -> [PredictionInput] {
        if ["manifest.json", "lineage.jsonl"].allSatisfy({ FilePattern.exists("\(folder)/\($0)") }) {
            throw PredictionError(
                "usage",
                "\(folder): it is an export, whose files are not those of the project; "
                    + "give its version with --data, --project and --version", path: folder)
        }
        let paths: [String]
        do {
            paths = try FolderListing(folder).files.map { "\(folder)/\($0)" }
        } catch {
            throw PredictionError(error.code, error.description, path: error.path)
        }
        let chunkFolders = Set(paths.filter { $0.hasSuffix("/" + ChunkManifest.chunksFile) }.map(Self.parent))
        let candidates = paths.filter { path in
            // A chunk folder counts once, as its own list of chunks.
            let ancestors = sequence(first: Self.parent(of: path)) {
                $0.count > folder.count ? Self.parent(of: $0) : nil
            }
            let isList = path.hasSuffix("/" + ChunkManifest.chunksFile)
            return !ancestors.dropFirst(isList ? 1 : 0).contains(where: chunkFolders.contains) && !Self.isOutput(path)
        }
        let inputs = candidates.compactMap(Self.input).filter(accepts)
        guard !inputs.isEmpty else { throw unsuitable(folder) }
        if inputs.count < candidates.count {
            let skipped = candidates.count - inputs.count
            status.warn(
                PredictionWarning(
                    .skipped, "files skipped because the question does not apply: \(skipped)", about: folder))
        }
        return inputs
    }

    private func accepts(_ input: PredictionInput) -> Bool {
        switch input {
        case .file(_, let medium): media.contains(medium) && !kind.hasTextPair
        case .table: media.contains(.text)
        case .chunks, .version: true
        }
    }

    /// Goes by the file's name.
    private static func input(at path: String) -> PredictionInput? {
        let url = URL(filePath: path)
        if url.lastPathComponent == ChunkManifest.chunksFile { return .chunks(parent(of: path)) }
        if (try? TableFormat(path: path)) != nil { return .table(path, rows: 0) }
        if textExtensions.contains(url.pathExtension.lowercased()) { return .file(path, .text) }
        return MediaFileType(path: path)?.mayHaveSound == true ? .file(path, .audio) : nil
    }

    /// Whether this or another run wrote the file.
    private static func isOutput(_ path: String) -> Bool {
        path.hasSuffix(PredictionJournal.suffix) || FilePattern.exists(path + PredictionJournal.suffix)
    }

    private static func parent(of path: String) -> String { path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "." }

    package static func isSameFile(_ path: String, _ other: String) -> Bool {
        URL(filePath: path).resolvingSymlinksInPath().path == URL(filePath: other).resolvingSymlinksInPath().path
    }
}
