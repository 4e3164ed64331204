import DurableFiles

/// Writes a whole recording's waveform during decoding, in BBC audiowaveform format (version 2, 8 bits).
final class SourceWaveform {
    /// The number of pixels to buffer between writes.
    private static let bufferedPixels = 4096

    private let stem: String
    private let rate: Int
    private let file: OutputFile
    private var channels: [WaveformPeaks]
    private var length = 0

    init(folder: String, channels: Int, rate: Int) throws(ChunkingError) {
        stem = "\(folder)/\(ChunkManifest.waveformFile)"
        self.rate = rate
        self.channels = (0..<channels).map { _ in
            WaveformPeaks(sampleRate: rate, resolution: WaveformPeaks.sourceResolution)
        }
        file = try writing { [stem] () throws(FileError) in try OutputFile(creating: stem + ".dat", replacing: true) }
        try writing { () throws(FileError) in try file.write(header) }
    }

    func add(_ bytes: UnsafeRawBufferPointer, _ layout: SampleLayout) throws(ChunkingError) {
        for channel in channels.indices {
            layout.withChannel(channel, of: bytes) { channels[channel].add($0) }
        }
        if channels[0].data.count >= 2 * Self.bufferedPixels { try write() }
    }

    /// Completes `waveform.dat` and writes `waveform.json`.
    func finish() throws(ChunkingError) {
        for channel in channels.indices { channels[channel].finish() }
        try write()
        try writing { () throws(FileError) in try file.overwriteStart(with: header) }
        try writeJSON()
    }

    /// The `.dat` header: version, flags (1 means 8 bits), sample rate, samples per pixel, pixels and channels.
    private var header: [UInt8] {
        [2, 1, rate, channels[0].samplesPerPixel, length, channels.count].flatMap { value in
            withUnsafeBytes(of: Int32(clamping: value).littleEndian, Array.init)
        }
    }

    private func write() throws(ChunkingError) {
        length += channels[0].data.count / 2
        try writing { () throws(FileError) in try file.write(channels.interleaved().map(UInt8.init(bitPattern:))) }
        for channel in channels.indices { channels[channel].data.removeAll(keepingCapacity: true) }
    }

    /// Converts the finished binary file to JSON.
    private func writeJSON() throws(ChunkingError) {
        let json = try writing { () throws(FileError) in try OutputFile(creating: stem + ".json", replacing: true) }
        var (text, isFirst) = ([UInt8](channels.jsonHead(length: length)), true)
        let dat = try InputFile(path: stem + ".dat")
        _ = try dat.first(header.count)
        try dat.forEachBlock { (block) throws(ChunkingError) in
            for byte in block {
                text.append(peak: Int8(bitPattern: byte), isFirst: isFirst)
                isFirst = false
            }
            try writing { () throws(FileError) in try json.write(text) }
            text.removeAll(keepingCapacity: true)
        }
        try writing { () throws(FileError) in try json.write(text + "]}\n".utf8) }
    }
}
