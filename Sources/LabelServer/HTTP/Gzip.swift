import CZlib
import HTTPTypes
import Hummingbird

extension [UInt8] {
    /// The bytes in gzip format, or nil if zlib has no memory.
    func gzipped() -> [UInt8]? {
        var stream = z_stream()
        // zlib keeps a pointer to the stream.
        return Swift.withUnsafeMutablePointer(to: &stream) { stream in
            // Adding 16 to the window size selects the gzip wrapper.
            let status = deflateInit2_(
                stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
                Int32(MemoryLayout<z_stream>.size))
            guard status == Z_OK else { return nil }
            defer { deflateEnd(stream) }
            return [UInt8](unsafeUninitializedCapacity: Int(deflateBound(stream, uLong(count)))) { output, length in
                withUnsafeBufferPointer { input in
                    stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
                    stream.pointee.avail_in = UInt32(input.count)
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(output.count)
                    // One call suffices for an output of `deflateBound` bytes.
                    deflate(stream, Z_FINISH)
                }
                length = Int(stream.pointee.total_out)
            }
        }
    }
}

extension Request {
    /// Whether `Accept-Encoding` lists gzip with a weight above 0 (RFC 9110, section 12.5.3).
    var acceptsGzip: Bool {
        (headers[.acceptEncoding] ?? "").lowercased().filter { $0 != " " }.split(separator: ",").contains {
            $0 == "gzip" || ($0.hasPrefix("gzip;q=") && Double($0.dropFirst("gzip;q=".count)) ?? 0 > 0)
        }
    }
}
