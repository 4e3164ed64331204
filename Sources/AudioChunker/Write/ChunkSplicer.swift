import CSndfile
import DurableFiles
import Foundation

/// Reads adjacent chunks as one stream, and writes spans of it as new chunks with the same samples.
package final class ChunkSplicer {
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private static let blockLength = 16_384
    private static let silenceDBFS = -120.0

    /// The number of samples in all chunks.
    package let length: Int
    private let format: SF_INFO
    private var unread: ArraySlice<SoundHandle>

    package init(_ paths: [String]) throws {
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
    package func write(_ count: Int, to stem: String) throws -> (peakDBFS: Double, rmsDBFS: Double) {
        let files = ChunkFiles(stem: stem, format: .flac)
        let file = try SoundHandle(files.sound, mode: SFM_WRITE, info: format)
        var waveform = WaveformPeaks(sampleRate: Int(format.samplerate))
        var peakSquare = 0.0
        var energy = 0.0
        for start in stride(from: 0, to: count, by: Self.blockLength) {
            let samples = try read(min(Self.blockLength, count - start))
            try file.write(samples)
            // Like `ChunkEncoder`, measure the upper 16 bits.
            let upperBits = samples.map { Int16($0 >> 16) }
            upperBits.withUnsafeBufferPointer { waveform.add($0) }
            for sample in upperBits {
                let square = Double(sample) * Double(sample)
                energy += square
                peakSquare = max(peakSquare, square)
            }
        }
        try file.close()
        waveform.finish()
        try [waveform].writeJSON(to: files.peaks)
        return (Self.decibels(peakSquare), Self.decibels(energy / Double(count)))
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

    private var failure: any Error {
        if SystemError.isDiskFull(errno) { return FileError.unwritable(path, "write the file") }
        return ChunkSplicer.Failure(description: "\(path): \(String(cString: sf_strerror(handle)))")
    }
}
