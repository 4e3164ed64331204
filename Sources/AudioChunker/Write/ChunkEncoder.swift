import Foundation

/// Writes a chunk's audio and waveform files, and measures its levels in the same pass.
struct ChunkEncoder: Sendable {
    let spool: SampleSpool
    let layout: SampleLayout
    let rate: Int
    let format: SoundFormat
    /// The source name to use in errors.
    let name: String
    let cancellation: Cancellation

    /// - Parameter stem: The output path without an extension.
    func encode(
        _ samples: Range<Int64>, _ speech: SpeechFrames, to stem: String
    ) throws(ChunkingError) -> ChunkLevels {
        let files = ChunkFiles(stem: stem, format: format)
        let file = try SoundFile(creating: files.sound, format: format, depth: layout.depth, sampleRate: rate)
        var meter = LevelMeter(speech, rate: rate, start: samples.lowerBound)
        var peaks = WaveformPeaks(sampleRate: rate)
        try ChannelReader(spool, layout).forEachBlock(of: samples) { (block) throws(ChunkingError) in
            try cancellation.check(name)
            try file.write(block)
            meter.add(block.samples)
            peaks.add(block.samples)
        }
        try file.finish()
        peaks.finish()
        try [peaks].writeJSON(to: files.peaks, pauses: speech.pauses(in: samples, rate: rate))
        return meter.levels
    }
}

/// The files of a chunk.
struct ChunkFiles {
    let stem: String
    let format: SoundFormat

    var sound: String { "\(stem).\(format.rawValue)" }
    var peaks: String { "\(stem).peaks.json" }

    /// Returns a chunk's base name: `chunk-00042`, or `chunk-00042-c1` if channels are split.
    static func name(_ ordinal: Int, splitChannel: Int?) -> String {
        let digits = String(ordinal)
        let suffix = splitChannel.map { "-c\($0)" } ?? ""
        return "chunk-" + String(repeating: "0", count: max(0, 5 - digits.count)) + digits + suffix
    }
}
