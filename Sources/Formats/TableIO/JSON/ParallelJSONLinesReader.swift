internal import CoreAlgorithms
internal import Glibc
internal import Synchronization

/// Reads JSON Lines in parallel, by parsing blocks of lines separately and concatenating the results.
///
/// Anything unusual (a pipe, a malformed line, mixed types under one key) falls back to the sequential reader, so that
/// errors have the right line number and cells are formatted consistently.
enum ParallelJSONLinesReader {
    static let blockLength = 1 << 19
    /// The size of a block's columns is estimated from this many lines.
    private static let sampledLines = 16
    /// How far to read at a time for the end of a block's last line.
    private static let overrun = 1 << 14

    private struct Part {
        let table: Table
        let lineCount: Int
        var byteCount = 0
    }

    /// Returns nil if the file must be read sequentially.
    static func read(_ path: String, threads: Int) throws(TableError) -> Table? {
        guard threads > 1 else { return nil }
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw InputFile.unreadable(path) }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        let length = Int(status.st_size)
        let count = (length + blockLength - 1) / blockLength
        guard count > 1 else { return nil }
        let canContinue = Atomic<Bool>(true)
        var whole = parallelReduce(count, threads: threads, into: Whole()) { index -> Part? in
            guard canContinue.load(ordering: .relaxed) else { return nil }
            var block = Block(descriptor, fileLength: length)
            return block.read(index * blockLength, isFirst: index == 0)
        } combine: { whole, part, _ in
            if let part, whole.append(part, fileLength: length) { return }
            canContinue.store(false, ordering: .relaxed)
        }
        guard canContinue.load(ordering: .relaxed), whole.table.rowCount > 0 else { return nil }
        return Table(columns: whole.table.takeColumns(), lines: whole.lines)
    }

    /// The parts so far.
    private struct Whole {
        var table = GrowingTable()
        private(set) var lines = RowLines()
        private var lineCount = 0
        private var byteCount = 0
        private var types: [String: Set<ParquetField.FieldType>] = [:]

        /// - Returns: Whether each column still has the same type, or a numeric type, wherever it has values.
        mutating func append(_ part: Part, fileLength: Int) -> Bool {
            lines.append(part.table.lines, rowsBefore: table.rowCount, linesBefore: lineCount)
            lineCount = lineCount + part.lineCount
            byteCount = byteCount + part.byteCount
            guard part.table.rowCount > 0 else { return true }
            table.append(part.table.columns, progress: Double(byteCount) / Double(fileLength))
            for column in part.table.columns where column.hasValues {
                types[column.name, default: []].insert(column.storage.fieldType)
            }
            return types.values.allSatisfy { $0.count == 1 || $0 == [.int64, .float64] }
        }
    }

    /// The lines that start in one block of a file.
    private struct Block: ~Copyable {
        private let descriptor: Int32
        private let fileLength: Int
        private var capacity = blockLength + overrun
        private var buffer: UnsafeMutablePointer<UInt8>

        init(_ descriptor: Int32, fileLength: Int) {
            self.descriptor = descriptor
            self.fileLength = fileLength
            buffer = .allocate(capacity: capacity + 1)
        }

        deinit { buffer.deallocate() }

        /// Returns nil on a malformed line or a read error.
        mutating func read(_ start: Int, isFirst: Bool) -> Part? {
            // Read one byte early to see whether a line starts exactly at `start`.
            let from = isFirst ? 0 : start - 1
            let end = min(start + blockLength, fileLength)
            guard var filled = fill(0, from, until: end) else { return nil }
            var first = 0
            if !isFirst {
                guard let newline = memchr(buffer, 0x0A, filled) else {
                    return Part(table: Table(columns: []), lineCount: 0)
                }
                first = newline - UnsafeMutableRawPointer(buffer) + 1
                if from + first >= end { return Part(table: Table(columns: []), lineCount: 0) }
            }
            // The last line may end in another block.
            while from + filled < fileLength, buffer[filled - 1] != 0x0A {
                let before = filled
                guard let more = fill(before, from, until: min(from + before + overrun, fileLength))
                else {
                    return nil
                }
                filled = more
                if let newline = memchr(buffer + before, 0x0A, filled - before) {
                    filled = newline - UnsafeMutableRawPointer(buffer) + 1
                }
            }
            buffer[filled] = 0
            return parse(first..<filled, isFirst: isFirst)
        }

        /// Loads the file range `from..<end` into the buffer, which already has the first `filled` bytes.
        ///
        /// - Returns: the new byte count, or nil on a read error.
        private mutating func fill(_ filled: Int, _ from: Int, until end: Int) -> Int? {
            if end - from > capacity {
                let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: (end - from) * 2 + 1)
                larger.update(from: buffer, count: filled)
                buffer.deallocate()
                buffer = larger
                capacity = (end - from) * 2
            }
            var filled = filled
            while from + filled < end {
                let count = pread(descriptor, buffer + filled, end - from - filled, off_t(from + filled))
                if count < 0, errno == EINTR { continue }
                guard count > 0 else { return nil }
                filled += count
            }
            return filled
        }

        private func parse(_ range: Range<Int>, isFirst: Bool) -> Part? {
            var parser = JSONLinesParser(path: "", isStart: isFirst)
            var start = range.lowerBound
            while start < range.upperBound {
                let newline = memchr(buffer + start, 0x0A, range.upperBound - start)
                let end = newline.map { $0 - UnsafeMutableRawPointer(buffer) } ?? range.upperBound
                do {
                    try parser.consume(UnsafeBufferPointer(start: buffer + start, count: end - start))
                } catch {
                    return nil
                }
                start = end + 1
                if parser.line == sampledLines { parser.reserve(range.count / (start - range.lowerBound) * 9 / 8) }
            }
            if parser.hasDoublesAsText { return nil }
            let table = parser.takeRows()
            // Empty objects count as rows but create no column.
            return table.rowCount == parser.rows
                ? Part(table: table, lineCount: parser.line, byteCount: range.count) : nil
        }
    }
}
