internal import DatasetReader
internal import DurableFiles
internal import Foundation
internal import QuorumCore

/// Reads the vectors of a `.npy` file a few at a time.
struct NumPyFile {
    let header: NumPyHeader
    private let path: String
    private let handle: FileHandle

    init(_ path: String) throws(DatasetError) {
        guard let handle = FileHandle(forReadingAtPath: path) else {
            let (code, reason) = (errno == ENOENT ? "missing_file" : "unreadable", SystemError.last)
            throw DatasetError(code, path, "the vectors cannot be opened: \(reason); check the path")
        }
        (self.path, self.handle) = (path, handle)
        header = try NumPyHeader(Array((try? handle.read(upToCount: NumPyHeader.maxLength)) ?? Data()), path: path)
        let length = (try? handle.seekToEnd()) ?? 0
        guard length == header.fileLength else {
            throw DatasetError(
                "bad_vectors", path,
                "it has \(length) bytes, but its header announces \(header.fileLength); save it again, as one array")
        }
    }

    /// One vector after the other.
    func vectors(_ range: Range<Int>) throws(DatasetError) -> [Float] {
        let dimension = header.dimension
        guard header.isByColumn else { return try numbers(range.count * dimension, from: range.lowerBound * dimension) }
        var vectors = [Float](repeating: 0, count: range.count * dimension)
        for column in 0..<dimension {
            let values = try numbers(range.count, from: column * header.count + range.lowerBound)
            for (row, value) in values.enumerated() { vectors[row * dimension + column] = value }
        }
        return vectors
    }

    private func numbers(_ count: Int, from first: Int) throws(DatasetError) -> [Float] {
        switch header.bytesPerNumber {
        case 2: try read(count, of: Float16.self, from: first).map { Float($0) }
        case 4: try read(count, of: Float.self, from: first)
        default: try read(count, of: Double.self, from: first).map { Float($0) }
        }
    }

    private func read<Number: Numeric & BitwiseCopyable>(
        _ count: Int, of _: Number.Type, from first: Int
    ) throws(DatasetError) -> [Number] {
        var numbers = [Number](repeating: 0, count: count)
        let (length, offset) = (count * header.bytesPerNumber, header.length + first * header.bytesPerNumber)
        guard pread(handle.fileDescriptor, &numbers, length, offset) == length else {
            throw DatasetError("unreadable", path, "it cannot be read to its end; check the disk, and try again")
        }
        return numbers
    }
}
