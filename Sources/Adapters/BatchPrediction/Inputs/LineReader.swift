import Glibc

/// Reads a file line by line, in the memory of its longest line.
final class LineReader {
    /// The one-based number of the last line.
    private(set) var number = 0
    /// The length of the lines so far that ended with a line feed.
    private(set) var completeBytes = 0
    /// Whether the last line ended with a line feed.
    private(set) var isComplete = true
    private let file: UnsafeMutablePointer<FILE>
    private var buffer: UnsafeMutablePointer<CChar>?
    private var capacity = 0

    init(_ path: String) throws {
        guard let file = fopen(path, "re") else {
            throw PredictionError(
                "unreadable", "\(path): it cannot be read: \(String(cString: strerror(errno))); check its permissions",
                path: path)
        }
        self.file = file
    }

    deinit {
        free(buffer)
        fclose(file)
    }

    /// Returns a line with its line feed, or nil at the end.
    func next() -> String? {
        let length = getline(&buffer, &capacity, file)
        guard length > 0, let buffer else { return nil }
        number += 1
        isComplete = buffer[length - 1] == UInt8(ascii: "\n")
        if isComplete { completeBytes += length }
        return String(decoding: UnsafeRawBufferPointer(start: buffer, count: length), as: UTF8.self)
    }
}
