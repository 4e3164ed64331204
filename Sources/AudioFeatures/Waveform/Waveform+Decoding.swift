import CMonoFLAC
import CSndfile

extension Waveform {
    /// Memory is reserved for at most this many samples a byte, because a damaged header can declare any length.
    private static let maxSamplesPerByte = 16

    /// Decodes a mono FLAC or WAV file. 16-bit and 24-bit samples are exact.
    package init(decoding bytes: [UInt8]) throws(WaveformError) {
        if let decoded = bytes.withUnsafeBytes({ Waveform(commonFLAC: $0) }) {
            self = decoded
        } else {
            try self.init(withLibsndfile: bytes)
        }
    }

    /// Decodes a FLAC file quickly if it is intact and encoded as chunks are. Returns nil for any other file.
    package init?(commonFLAC bytes: UnsafeRawBufferPointer, maxSamples: Int = .max) {
        var stream = flac_stream()
        guard flac_describe(bytes.baseAddress, bytes.count, &stream),
            stream.samples <= min(maxSamples, Self.maxSamplesPerByte * bytes.count)
        else { return nil }
        let samples = [Float](unsafeUninitializedCapacity: stream.samples) { samples, count in
            count = flac_decode(bytes.baseAddress, bytes.count, stream, samples.baseAddress) ? stream.samples : 0
        }
        if samples.isEmpty { return nil }
        self.init(samples: samples, sampleRate: stream.rate)
    }

    private init(withLibsndfile bytes: [UInt8]) throws(WaveformError) {
        let source = MemoryFile(bytes)
        defer { withExtendedLifetime(source) {} }
        var info = SF_INFO()
        let file = try source.openMono(&info)
        defer { sf_close(file) }

        var samples: [Float] = []
        samples.reserveCapacity(min(Int(info.frames), Self.maxSamplesPerByte * bytes.count))
        var block = [Float](repeating: 0, count: 4096)
        let blockLength = sf_count_t(block.count)
        while true {
            let count = Int(sf_read_float(file, &block, blockLength))
            guard sf_error(file) == 0 else { throw .undecodable(String(cString: sf_strerror(file))) }
            if count == 0 { break }
            samples += block[..<count]
        }
        guard samples.count == info.frames else {
            throw .undecodable("it ends after \(samples.count) of \(info.frames) samples")
        }
        self.init(samples: samples, sampleRate: Int(info.samplerate))
    }
}
