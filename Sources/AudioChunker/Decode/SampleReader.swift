import CSystemCalls
import Glibc
import QuorumCore

/// Decodes a recording with all of its channels, at its original rate, and with up to 24 bits of precision.
///
///     var seconds = 0.0
///     try SampleReader.read(.file("talk.mp3"), name: "talk.mp3") { samples, channels, rate in
///         seconds += Double(samples.count / channels) / Double(rate)
///     }
public enum SampleReader {
    /// The location of an encoded recording.
    public enum Location: Sendable {
        case file(String)
        /// A byte range of a file, such as an archive member.
        case section(of: String, Range<Int>)
        case bytes([UInt8])
    }

    /// Decodes a recording into blocks of interleaved samples in -1...1, blocking the calling thread.
    ///
    /// 16-bit and 24-bit audio is exact. The output of lossy codecs is rounded to 16 bits.
    ///
    /// - Parameter name: The name to use in errors.
    /// - Parameter body: Called with each block in order, the channel count, and the sample rate.
    /// - Throws: `ChunkingError` if any part of the recording cannot be decoded.
    public static func read(
        _ location: Location, name: String, _ body: ([Float], _ channels: Int, _ rate: Int) -> Void
    ) throws(ChunkingError) {
        switch location {
        case .file(let path):
            // Reject pipes and folders here, because FFmpeg would block on a pipe.
            _ = try InputFile(path: path)
            try decode(try MediaFile(path: path, name: name), body)
        case .section(let path, let range):
            try decode(try MediaFile(range, of: path, name: name), body)
        case .bytes(let bytes):
            let file = try MemoryFile(bytes, name: name)
            try decode(try MediaFile(path: file.path, name: name), body)
        }
    }

    /// A recording's length in seconds. It is decoded only if its header does not say.
    package static func duration(ofFile path: String) throws(ChunkingError) -> Double {
        _ = try InputFile(path: path)
        let file = try MediaFile(path: path, name: path)
        if let declared = file.declaredDuration { return declared }
        var seconds = 0.0
        try decode(file) { samples, channels, rate in seconds += Double(samples.count / channels) / Double(rate) }
        return seconds
    }

    private static func decode(
        _ file: MediaFile, _ body: ([Float], _ channels: Int, _ rate: Int) -> Void
    ) throws(ChunkingError) {
        let decoder = try AudioDecoder(file, rate: nil, channels: .split, depth: nil)
        func deliver(_ samples: consuming [UInt8], _ layout: SampleLayout, _ rate: Int) {
            body(floats(samples, layout), layout.channels, rate)
        }
        let stream = try decoder.run(cancellation: Cancellation(), progress: { _ in }, into: deliver)
        if let damage = stream.damage.messages.first {
            throw ChunkingError(.undecodable, path: file.path, Message(verbatim: damage), remedy: "get a fresh copy")
        }
    }

    private static func floats(_ bytes: [UInt8], _ layout: SampleLayout) -> [Float] {
        bytes.withUnsafeBytes { bytes in
            switch layout.depth {
            case .sixteen: scaled(bytes.assumingMemoryBound(to: Int16.self), by: 0x1p-15)
            case .twentyFour: scaled(bytes.assumingMemoryBound(to: Int32.self), by: 0x1p-31)
            }
        }
    }

    /// Unlike `map`, this loop is vectorised.
    private static func scaled(_ samples: UnsafeBufferPointer<some BinaryInteger>, by factor: Float) -> [Float] {
        Array(unsafeUninitializedCapacity: samples.count) { floats, count in
            guard let source = samples.baseAddress, let target = floats.baseAddress else { return }
            for index in 0..<samples.count { target[index] = Float(Int32(truncatingIfNeeded: source[index])) * factor }
            count = samples.count
        }
    }
}

/// An anonymous in-memory file (memfd) that FFmpeg can open by path.
private struct MemoryFile: ~Copyable {
    private let descriptor: Int32

    init(_ bytes: [UInt8], name: String) throws(ChunkingError) {
        descriptor = create_memory_file()
        var written = 0
        while descriptor >= 0, written < bytes.count {
            let count = bytes.withUnsafeBytes { write(descriptor, $0.baseAddress! + written, $0.count - written) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { break }
            written += count
        }
        if descriptor < 0 || written < bytes.count {
            throw ChunkingError(
                .outOfMemory, path: name, "it does not fit in memory", remedy: "measure fewer at a time")
        }
    }

    var path: String { "/proc/self/fd/\(descriptor)" }

    deinit { if descriptor >= 0 { close(descriptor) } }
}
