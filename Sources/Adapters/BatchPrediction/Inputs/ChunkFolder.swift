import AudioChunker
import DurableFiles
import Foundation
import QuorumCore

/// Reads the chunks or passages in a folder that the chunker wrote, a page at a time.
final class ChunkFolder {
    private static let pageSize = 256

    let path: String
    let count: Int
    private let lines: LineReader
    private let scratch: ScratchFolder?
    private var previous: AudioChunkRecord?

    /// - Parameter scratch: The temporary folder that contains `path`, if any.
    init(_ path: String, scratch: ScratchFolder? = nil) throws {
        let list = "\(path)/\(ChunkManifest.chunksFile)"
        let counter = try LineReader(list)
        while counter.next() != nil {}
        self.path = path
        self.scratch = scratch
        count = counter.number
        lines = try LineReader(list)
    }

    /// Reads what `Chunker.chunk(_:_:inScratch:warningTo:)` wrote.
    convenience init(_ scratch: ScratchFolder) throws { try self.init(scratch.path + "/chunks", scratch: scratch) }

    /// Empty at the end.
    func next() throws -> [InputItem] {
        var items: [InputItem] = []
        while items.count < Self.pageSize, let line = lines.next() {
            guard let record = try? JSONDecoder().decode(ChunkRecord.self, from: Data(line.utf8)) else {
                throw failure("line \(lines.number) is not what quorum chunk writes; cut the source again")
            }
            if case .audio(let chunk) = record {
                guard chunk.sourceSHA256 != previous?.sourceSHA256 || chunk.channel == previous?.channel else {
                    throw failure("its channels are split, whereas a task has them mixed; give the recording itself")
                }
                previous = chunk
            }
            var item = InputItem(record, in: path)
            item.folder = scratch
            items.append(item)
        }
        return items
    }

    private func failure(_ problem: String) -> PredictionError {
        let list = "\(path)/\(ChunkManifest.chunksFile)"
        return PredictionError("invalid", "\(list): \(problem)", path: list)
    }
}

extension Chunker {
    /// Cuts a file into a new temporary folder, for `ChunkFolder` to read.
    func chunk(
        _ path: String, _ medium: MediaKind, inScratch scratch: String, warningTo status: any PredictionStatus
    ) async throws -> ScratchFolder {
        let folder = try ScratchFolder(in: scratch, purpose: "cut")
        let reports = try await chunk([ChunkInput(path: path, kind: medium)], into: folder.path + "/chunks")
        for problem in reports.flatMap(\.problems) { status.warn(PredictionWarning(.chunking, problem, about: path)) }
        return folder
    }
}
