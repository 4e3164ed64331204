import Foundation
import QuorumCore

/// The contents of an output folder's `source.json` and `chunks.jsonl`.
public struct ChunkManifest: Sendable {
    public static let chunksFile = "chunks.jsonl"
    public static let sourceFile = "source.json"
    /// Lists every pause that is long enough to cut at, whether or not it was used.
    public static let pausesFile = "pauses.csv"
    /// The base name of the whole source's waveform, in BBC audiowaveform `.dat` and `.json` formats.
    public static let waveformFile = "waveform"
    /// Lists speech probabilities, if `Chunker.writesProbabilities` is set.
    public static let speechFile = "speech.csv"
    /// The text of an HTML, DOCX, EPUB or PDF file, to which the offsets of its passages refer.
    public static let textFile = "text.txt"

    public let source: SourceReport
    /// The chunks in source order.
    public let chunks: [ChunkRecord]

    public init(source: SourceReport, chunks: [ChunkRecord]) {
        self.source = source
        self.chunks = chunks
    }

    /// Reads one source's output folder.
    public static func read(directory: String) throws(ChunkingError) -> ChunkManifest {
        let folder = URL(fileURLWithPath: directory, isDirectory: true)
        let source: SourceReport = try decode(contents(folder, sourceFile), directory + "/" + sourceFile)
        var chunks: [ChunkRecord] = []
        for (number, line) in try contents(folder, chunksFile).split(separator: UInt8(ascii: "\n")).enumerated() {
            chunks.append(try decode(line, "\(directory)/\(chunksFile), line \(number + 1)"))
        }
        return ChunkManifest(source: source, chunks: chunks)
    }

    private static func contents(_ folder: URL, _ name: String) throws(ChunkingError) -> Data {
        let url = folder.appendingPathComponent(name)
        do {
            return try Data(contentsOf: url)
        } catch {
            throw ChunkingError(
                .notFound, path: url.path, "it can't be read (\(error.localizedDescription))",
                remedy: "name a folder written by `quorum chunk`")
        }
    }

    private static func decode<Value: Decodable>(_ data: Data, _ location: String) throws(ChunkingError) -> Value {
        do {
            return try JSONDecoder().decode(Value.self, from: data)
        } catch {
            throw ChunkingError(
                .unreadable, path: location, "it is not what `quorum chunk` writes (\(error))",
                remedy: "cut the source again")
        }
    }
}

extension Encodable {
    /// One line of JSON with its keys in a fixed order, so that equal values give equal bytes.
    func jsonLine() -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Encoding fails only for non-finite numbers, which records never contain.
        return (try? encoder.encode(self)) ?? Data()
    }
}
