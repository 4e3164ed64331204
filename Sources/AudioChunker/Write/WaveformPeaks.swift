/// One channel's minimum and maximum sample per pixel, as in BBC audiowaveform (version 2, 8 bits).
struct WaveformPeaks: Sendable {
    /// The approximate number of pixels per second, for a chunk and for a whole source.
    static let chunkResolution = 100
    static let sourceResolution = 50

    let sampleRate: Int
    let samplesPerPixel: Int
    /// The minimum and maximum of each completed pixel, interleaved.
    var data: [Int8] = []
    private var smallest = Int16.max
    private var largest = Int16.min
    private var count = 0

    init(sampleRate: Int, resolution: Int = Self.chunkResolution) {
        self.sampleRate = sampleRate
        samplesPerPixel = max(1, sampleRate / resolution)
    }

    mutating func add(_ samples: UnsafeBufferPointer<Int16>) {
        var index = 0
        while index < samples.count {
            let end = min(samples.count, index + samplesPerPixel - count)
            var (low, high) = (smallest, largest)
            for position in index..<end {
                low = min(low, samples[position])
                high = max(high, samples[position])
            }
            (smallest, largest) = (low, high)
            count += end - index
            index = end
            if count == samplesPerPixel { close() }
        }
    }

    /// Completes a partial last pixel.
    mutating func finish() {
        if count > 0 { close() }
    }

    private mutating func close() {
        data.append(Int8(smallest / 256))
        data.append(Int8(largest / 256))
        (smallest, largest, count) = (.max, .min, 0)
    }
}

extension [WaveformPeaks] {
    /// Writes the finished peaks of all channels as JSON, with the `pauses` in milliseconds if they are known.
    func writeJSON(to path: String, pauses: [Range<Int>]? = nil) throws(ChunkingError) {
        guard let first else { return }
        var json = [UInt8](jsonHead(length: first.data.count / 2))
        for (index, value) in interleaved().enumerated() { json.append(peak: value, isFirst: index == 0) }
        if let pauses {
            json += #"],"pauses":["#.utf8
            json += pauses.map { "[\($0.lowerBound),\($0.upperBound)]" }.joined(separator: ",").utf8
        }
        try writeFile(path, json + "]}\n".utf8)
    }

    /// Returns the JSON up to the opening bracket of the data array.
    func jsonHead(length: Int) -> String.UTF8View {
        guard let first else { return "".utf8 }
        return """
            {"version":2,"channels":\(count),"sample_rate":\(first.sampleRate),\
            "samples_per_pixel":\(first.samplesPerPixel),"bits":8,"length":\(length),"data":[
            """.utf8
    }

    /// Returns the peaks ordered by pixel and then by channel.
    func interleaved() -> [Int8] {
        guard let first else { return [] }
        if count == 1 { return first.data }
        return (0..<first.data.count / 2).flatMap { pixel in flatMap { $0.data[2 * pixel..<2 * pixel + 2] } }
    }
}

extension [UInt8] {
    /// Appends an element of a JSON array.
    mutating func append(peak value: Int8, isFirst: Bool) {
        if !isFirst { append(UInt8(ascii: ",")) }
        if value < 0 { append(UInt8(ascii: "-")) }
        let size = value.magnitude
        if size >= 100 { append(UInt8(ascii: "0") + size / 100) }
        if size >= 10 { append(UInt8(ascii: "0") + size / 10 % 10) }
        append(UInt8(ascii: "0") + size % 10)
    }
}
