import CSndfile
import Foundation
import LabelServer

/// Reads adjacent chunks as one stream, and writes spans of it as new chunks with the same samples.
final class ChunkSplicer {
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    /// The approximate number of waveform pixels per second, as in the chunker's files.
    private static let peakResolution = 100
    private static let silenceDBFS = -120.0

    /// The number of samples in all chunks.
    let length: Int
    private let format: SF_INFO
    private var unread: ArraySlice<SoundHandle>

    init(_ paths: [String]) throws {
        let files = try paths.map { try SoundHandle($0, mode: SFM_READ) }
        guard let format = files.first?.info,
            files.allSatisfy({
                ($0.info.channels, $0.info.samplerate, $0.info.format) == (1, format.samplerate, format.format)
            })
        else { throw Failure(description: "The chunks are not mono, or differ in format or sample rate.") }
        self.format = format
        length = files.reduce(0) { $0 + Int($1.info.frames) }
        unread = files[...]
    }

    /// Writes the next samples to `STEM.flac`, and their waveform to `STEM.peaks.json`.
    func write(_ count: Int, to stem: String) throws -> RecutOutput.Levels {
        let file = try SoundHandle(stem + ".flac", mode: SFM_WRITE, info: format)
        let samplesPerPixel = max(1, Int(format.samplerate) / Self.peakResolution)
        var (peaks, peak, energy) = ([Int](), 0, 0.0)
        for start in stride(from: 0, to: count, by: samplesPerPixel) {
            let samples = try read(min(samplesPerPixel, count - start))
            try file.write(samples)
            // Like the chunker, measure the upper 16 bits.
            var (low, high) = (Int.max, Int.min)
            for sample in samples {
                let value = Int(sample >> 16)
                (low, high) = (min(low, value), max(high, value))
                energy += Double(value * value)
            }
            peaks += [low / 256, high / 256]
            peak = max(peak, high, -low)
        }
        try file.close()
        let waveform =
            [
                "version": 2, "channels": 1, "sample_rate": Int(format.samplerate),
                "samples_per_pixel": samplesPerPixel,
                "bits": 8, "length": peaks.count / 2, "data": peaks,
            ] as [String: Any]
        try JSONSerialization.data(withJSONObject: waveform).write(to: URL(fileURLWithPath: stem + ".peaks.json"))
        return RecutOutput.Levels(
            peakDBFS: Self.decibels(Double(peak * peak)), rmsDBFS: Self.decibels(energy / Double(count)))
    }

    private func read(_ count: Int) throws -> [Int32] {
        var samples: [Int32] = []
        while samples.count < count {
            guard let file = unread.first else {
                throw Failure(description: "A chunk is shorter than its header says.")
            }
            let block = try file.read(count - samples.count)
            if block.isEmpty { unread.removeFirst() }
            samples += block
        }
        return samples
    }

    private static func decibels(_ meanSquare: Double) -> Double {
        (max(silenceDBFS, 10 * log10(meanSquare / (32768 * 32768))) * 100).rounded() / 100
    }
}

/// An open sound file. Samples are left-justified in 32 bits, which is lossless for 16 and 24 bits.
private final class SoundHandle {
    private(set) var info: SF_INFO
    private let path: String
    private var handle: OpaquePointer?

    init(_ path: String, mode: Int, info: SF_INFO = SF_INFO()) throws {
        self.path = path
        self.info = info
        handle = sf_open(path, Int32(mode), &self.info)
        if handle == nil { throw failure }
    }

    deinit {
        if handle != nil { sf_close(handle) }
    }

    /// Returns up to `count` samples, and none at the end of the file.
    func read(_ count: Int) throws -> [Int32] {
        let samples = [Int32](unsafeUninitializedCapacity: count) { buffer, length in
            length = Int(sf_read_int(handle, buffer.baseAddress, sf_count_t(count)))
        }
        guard sf_error(handle) == 0 else { throw failure }
        return samples
    }

    func write(_ samples: [Int32]) throws {
        guard sf_write_int(handle, samples, sf_count_t(samples.count)) == samples.count else { throw failure }
    }

    func close() throws {
        let status = sf_close(handle)
        handle = nil
        guard status == 0 else { throw failure }
    }

    private var failure: ChunkSplicer.Failure {
        ChunkSplicer.Failure(description: "\(path): \(String(cString: sf_strerror(handle)))")
    }
}
