import DurableFiles
import Foundation
import QuorumCore

/// An in-memory chunk of a recording or text.
public struct Chunk: Sendable {
    /// The chunk's metadata. For audio, `path` and `peaks` are empty because no files are written.
    public let record: ChunkRecord
    /// Mono PCM samples, left-justified in 32 bits; empty for text.
    public let samples: [Int32]
}

/// An asynchronous sequence that lazily produces one source's chunks in order.
///
/// Requesting the first chunk decodes the whole recording and plans its cuts. Later chunks are read from a temporary
/// file. Cancelling the iterating task stops the work.
public struct ChunkSequence: AsyncSequence, Sendable {
    public typealias Element = Chunk
    public typealias Failure = ChunkingError

    let chunker: Chunker
    let input: ChunkInput
    let progress: @Sendable (Double) -> Void

    public func makeAsyncIterator() -> Iterator { Iterator(self) }

    public struct Iterator: AsyncIteratorProtocol {
        private let sequence: ChunkSequence
        private let cancellation = Cancellation()
        private var chunks: SourceChunks?
        private var position = 0

        fileprivate init(_ sequence: ChunkSequence) { self.sequence = sequence }

        public mutating func next() async throws(ChunkingError) -> Chunk? {
            try await next(isolation: nil)
        }

        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws(ChunkingError) -> Chunk? {
            let (sequence, cancellation, prepared, index) = (sequence, cancellation, chunks, position)
            let result: Result<Step, ChunkingError> = await withTaskCancellationHandler {
                await onThread { () throws(ChunkingError) -> Step in
                    try cancellation.check(sequence.input.name)
                    let chunks = if let prepared { prepared } else { try SourceChunks(sequence, cancellation) }
                    return Step(chunks: chunks, chunk: try chunks.chunk(at: index))
                }
            } onCancel: {
                cancellation.cancel()
            }
            let step = try result.get()
            chunks = step.chunks
            position += 1
            return step.chunk
        }
    }
}

extension Chunker {
    /// Returns one source's chunks in memory, without writing an output folder.
    ///
    /// ```swift
    /// for try await chunk in Chunker().chunks(of: ChunkInput(path: "talk.mp3")) {
    ///     guard case .audio(let record) = chunk.record else { continue }
    ///     print(record.start, record.end, chunk.samples.count)
    /// }
    /// ```
    ///
    /// - Parameter progress: Called on an arbitrary thread with the fraction decoded, 0...1.
    public func chunks(
        of input: ChunkInput, progress: @escaping @Sendable (Double) -> Void = { _ in }
    ) -> ChunkSequence {
        ChunkSequence(chunker: self, input: input, progress: progress)
    }
}

/// The result of one iteration: the prepared source and its next chunk.
private struct Step: Sendable {
    let chunks: SourceChunks
    let chunk: Chunk?
}

/// An analysed source that provides random access to its chunks.
private final class SourceChunks: Sendable {
    private enum Content: Sendable {
        case audio(CutRecording, SourceIdentity)
        case text([ChunkRecord])
    }

    private let content: Content

    init(_ sequence: ChunkSequence, _ cancellation: Cancellation) throws(ChunkingError) {
        let (chunker, input) = (sequence.chunker, sequence.input)
        let sniffer = try SourceSniffer(input, encoding: chunker.encoding, column: chunker.column)
        let format = try sniffer.textFormat(of: input)
        let source = SourceIdentity(
            name: input.name, sha256: try sniffer.digest(cancellation), language: chunker.language)
        if let format {
            let job = TextJob(chunker: chunker, input: input, format: format, cancellation: cancellation)
            content = .text(try job.split(source).chunks)
            return
        }
        // The decoded samples go to a temporary file. It stays open after this folder is removed on return.
        let scratchPath = NSTemporaryDirectory() + "/quorum-chunks-\(UUID().uuidString)"
        let folder = try writing { () throws(FileError) in try StagedFolder(for: scratchPath) }
        let job = SourceJob(
            chunker: chunker, input: input, folder: folder.path, pathPrefix: "", workers: 1, cancellation: cancellation,
            progress: sequence.progress)
        content = .audio(try job.choosingStream().cut(streamingTo: nil).0, source)
    }

    /// Returns nil past the end.
    func chunk(at position: Int) throws(ChunkingError) -> Chunk? {
        switch content {
        case .text(let records):
            return records.indices.contains(position) ? Chunk(record: records[position], samples: []) : nil
        case .audio(let recording, let source):
            guard position < recording.pieces.count else { return nil }
            let piece = recording.pieces[position]
            let (samples, levels) = try piece.track.encoder.read(piece.chunk.samples, piece.speech)
            return Chunk(record: .audio(recording.record(at: position, of: source, levels)), samples: samples)
        }
    }
}

extension ChunkEncoder {
    /// Reads a chunk, left-justified in 32 bits, and measures its levels.
    fileprivate func read(
        _ range: Range<Int64>, _ speech: SpeechFrames
    ) throws(ChunkingError) -> ([Int32], ChunkLevels) {
        var samples: [Int32] = []
        samples.reserveCapacity(range.count)
        var meter = LevelMeter(speech, rate: rate, start: range.lowerBound)
        try ChannelReader(spool, layout).forEachBlock(of: range) { (block) throws(ChunkingError) in
            if let deep = block.deep { samples += deep } else { samples += block.samples.lazy.map { Int32($0) << 16 } }
            meter.add(block.samples)
        }
        return (samples, meter.levels)
    }
}

/// Runs blocking work on a dedicated thread, outside the cooperative pool.
func onThread<Value: Sendable>(
    _ work: @escaping @Sendable () throws(ChunkingError) -> Value
) async -> Result<Value, ChunkingError> {
    await withCheckedContinuation { continuation in
        Thread.detachNewThread { continuation.resume(returning: Result { () throws(ChunkingError) in try work() }) }
    }
}
