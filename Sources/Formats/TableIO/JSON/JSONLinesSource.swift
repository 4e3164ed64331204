internal import Glibc
internal import QuorumCore

/// Reads a JSON Lines file.
final class JSONLinesSource: TableSource {
    /// Enough to see the first line of nearly every file.
    static let startLength = 1 << 20

    private let path: String
    private var lines: LineReader
    private var parser: JSONLinesParser
    private var isAtEnd = false
    /// Set if the input is seekable, which parallel reading requires.
    private let file: SeekableFile?
    private let threads: Int
    private let options: TableOptions

    init(_ file: consuming InputFile, path: String, _ options: TableOptions, threads: Int) throws(TableError) {
        self.path = path
        self.file = file.file
        self.threads = threads
        self.options = options
        lines = LineReader(try TextInput(file, path: path, options))
        parser = JSONLinesParser(path: path, options: options)
    }

    func next() throws(TableError) -> Table? {
        guard !isAtEnd else { return nil }
        // Move the parser out of `self`; a second reference would trigger copy-on-write for every line.
        var parser = parser
        self.parser = JSONLinesParser(path: "")
        defer { self.parser = parser }
        isAtEnd = try !lines.forEachLineOfNextChunk { (line) throws(TableError) in try parser.consume(line) }
        return withOrigin(isAtEnd ? try parser.finish() : parser.takeRows())
    }

    func readAll() throws(TableError) -> Table {
        var table = try readAllLines()
        table.syntax = .jsonLines
        return table
    }

    private func readAllLines() throws(TableError) -> Table {
        if let file, options.locatedColumns.isEmpty, options.encoding == nil,
            let table = try ParallelJSONLinesReader.read(file.path, threads: threads)
        {
            return table.located(by: TextOrigin())
        }
        var parser = JSONLinesParser(path: path, options: options)
        while try lines.forEachLineOfNextChunk({ (line) throws(TableError) in try parser.consume(line) }) {}
        return withOrigin(try parser.finish())
    }

    private func withOrigin(_ table: Table) -> Table {
        table.adding([lines.origin.note].compactMap { $0 }).located(by: lines.origin)
    }

    /// Whether JSON that begins with `start` has one object per line.
    ///
    /// A single line counts only if the extension says so, since it could also be a document that contains a table.
    static func isFormat(of start: UnsafeBufferPointer<UInt8>, name: String) -> Bool {
        let hasLinesExtension = TableFormat.isJSONLines(Compression.removingSuffix(from: name))
        let text = UnsafeBufferPointer(rebasing: start.dropFirst(start.starts(with: TextSniffer.byteOrderMark) ? 3 : 0))
        guard let first = text.firstIndex(where: { $0 > .space }), text[first] == UInt8(ascii: "{") else {
            return false
        }
        guard let newline = memchr(text.baseAddress! + first, 0x0A, text.count - first) else {
            return hasLinesExtension && (start.count == startLength || isObject(text[first...]))
        }
        let end = newline - UnsafeMutableRawPointer(mutating: text.baseAddress!)
        guard isObject(text[first..<end]) else { return false }
        return hasLinesExtension || text[end...].contains { $0 > .space }
    }

    private static func isObject(_ line: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
        var cursor = JSONCursor(UnsafeBufferPointer(rebasing: line))
        guard (try? cursor.skipValue()) != nil else { return false }
        cursor.skipWhitespace()
        if cursor.peek == .comma { cursor.position += 1 }
        cursor.skipWhitespace()
        return cursor.isAtEnd
    }
}
