internal import CZlib
internal import QuorumCore

/// An export file in gzip format. Its header has no name or time, so equal content gives equal bytes.
final class GzipFile {
    /// Adding 16 to the window size selects the gzip wrapper.
    private static let windowBits = MAX_WBITS + 16
    private static let memoryLevel: Int32 = 8

    private let file: HashingWriter
    /// On the heap, because zlib keeps a pointer to it.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    private let output = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 1 << 12)

    init(_ file: HashingWriter) throws(ExportError) {
        self.file = file
        stream.initialize(to: z_stream())
        let status = deflateInit2_(
            stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, Self.windowBits, Self.memoryLevel, Z_DEFAULT_STRATEGY,
            ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
        guard status == Z_OK else { throw failure(status) }
    }

    deinit {
        deflateEnd(stream)
        stream.deallocate()
        output.deallocate()
    }

    func write(_ bytes: [UInt8]) throws(ExportError) { try compress(bytes, flush: Z_NO_FLUSH) }

    func finish() throws(ExportError) {
        try compress([], flush: Z_FINISH)
        try file.finish()
    }

    private func compress(_ bytes: [UInt8], flush: Int32) throws(ExportError) {
        try bytes.withUnsafeBufferPointer { (input) throws(ExportError) in
            stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
            stream.pointee.avail_in = UInt32(input.count)
            repeat {
                stream.pointee.next_out = output.baseAddress
                stream.pointee.avail_out = UInt32(output.count)
                let status = deflate(stream, flush)
                guard status != Z_STREAM_ERROR else { throw failure(status) }
                let count = output.count - Int(stream.pointee.avail_out)
                try file.write(UnsafeRawBufferPointer(start: output.baseAddress, count: count))
            } while stream.pointee.avail_out == 0
        }
    }

    private func failure(_ status: Int32) -> ExportError {
        ExportError(
            .unwritable, file.path, "it could not be compressed (\(String(cString: zError(status))))",
            remedy: "check that there is free memory, then export again")
    }
}
