import DurableFiles

/// Writes `speech.csv`: each window's start in seconds of decoded audio, and its speech probability.
struct SpeechCSVWriter: ~Copyable {
    private let file: OutputFile
    private var windows = 0

    init(creating path: String) throws(ChunkingError) {
        file = try writing { () throws(FileError) in
            let file = try OutputFile(creating: path, replacing: true)
            try file.write(Array("start,probability\n".utf8))
            return file
        }
    }

    /// Adds the probabilities of the next windows.
    mutating func add(_ probabilities: some Sequence<Float>) throws(ChunkingError) {
        var lines: [UInt8] = []
        for probability in probabilities {
            let start = (Double(windows) * SpeechTrack.windowSeconds * 1000).rounded() / 1000
            lines += "\(start),\((Double(probability) * 1e6).rounded() / 1e6)\n".utf8
            windows += 1
        }
        try writing { () throws(FileError) in try file.write(lines) }
    }
}
