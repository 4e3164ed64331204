internal import CZlib
internal import QuorumCore

/// Decompresses gzip with zlib, which verifies each member's checksum and length. libarchive verifies neither.
final class GzipSource: ByteSource {
    /// Adding 16 to the window size selects the gzip wrapper.
    private static let windowBits = MAX_WBITS + 16

    private let source: any ByteSource
    private let path: String
    /// On the heap, because zlib keeps a pointer to it.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    private let input = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 1 << 18)
    private var isBetweenMembers = false

    init(_ source: any ByteSource, of path: String) throws(TableError) {
        self.source = source
        self.path = path
        stream.initialize(to: z_stream())
        let status = inflateInit2_(stream, Self.windowBits, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
        guard status == Z_OK else { throw .outOfMemory(path) }
    }

    deinit {
        inflateEnd(stream)
        stream.deallocate()
        input.deallocate()
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        let capacity = UInt32(clamping: buffer.count)
        stream.pointee.next_out = buffer.baseAddress?.assumingMemoryBound(to: UInt8.self)
        stream.pointee.avail_out = capacity
        while capacity > 0, stream.pointee.avail_out == capacity {
            if isBetweenMembers {
                guard try skipPadding() else { break }
                inflateReset(stream)
                isBetweenMembers = false
            }
            // zlib can still hold output when it has taken all input.
            let hasInput = try fillInput()
            switch inflate(stream, Z_NO_FLUSH) {
            case Z_OK: break
            case Z_STREAM_END: isBetweenMembers = true
            case Z_MEM_ERROR: throw .outOfMemory(path)
            default:
                let reason = stream.pointee.msg.map { String(cString: $0) } ?? "unknown failure"
                throw .damagedArchive(path, hasInput ? "the gzip data is damaged (\(reason))" : "truncated gzip input")
            }
        }
        return Int(capacity - stream.pointee.avail_out)
    }

    /// Skips the zero bytes with which some tools fill a block.
    ///
    /// - Returns: Whether more data follows.
    private func skipPadding() throws(TableError) -> Bool {
        while try fillInput() {
            guard stream.pointee.next_in.pointee == 0 else { return true }
            stream.pointee.next_in += 1
            stream.pointee.avail_in -= 1
        }
        return false
    }

    /// - Returns: False at the end of the source.
    private func fillInput() throws(TableError) -> Bool {
        if stream.pointee.avail_in == 0 {
            stream.pointee.next_in = input.baseAddress
            stream.pointee.avail_in = UInt32(try source.read(into: UnsafeMutableRawBufferPointer(input)))
        }
        return stream.pointee.avail_in > 0
    }
}
