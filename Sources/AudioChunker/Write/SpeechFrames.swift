/// The speech flags of the 10 ms frames in one chunk.
struct SpeechFrames: Sendable {
    /// Shorter gaps occur within words.
    private static let minPauseFrames = 10

    /// The absolute frame index of the first flag.
    private let first: Int
    private let isSpeech: [Bool]

    /// Copies the flags of the frames that overlap `samples`.
    init(_ flags: FrameFlags, covering samples: Range<Int64>, rate: Int) {
        first = Self.frame(of: samples.lowerBound, rate)
        isSpeech = (first...Self.frame(of: max(samples.lowerBound, samples.upperBound - 1), rate)).map { flags[$0] }
    }

    /// Out-of-range frames are false.
    subscript(frame: Int) -> Bool {
        let index = frame - first
        return isSpeech.indices.contains(index) && isSpeech[index]
    }

    /// The stretches without speech, in milliseconds from the start of the chunk's `samples`.
    func pauses(in samples: Range<Int64>, rate: Int) -> [Range<Int>] {
        let (start, length) = (Int(samples.lowerBound) * 1000 / rate, samples.count * 1000 / rate)
        func time(_ index: Int) -> Int {
            min(max((first + index) * 1000 / BandLevels.framesPerSecond - start, 0), length)
        }
        return isSpeech.split(separator: true).filter { $0.count >= Self.minPauseFrames }
            .map { time($0.startIndex)..<time($0.endIndex) }
    }

    /// Returns the frame that contains a sample.
    static func frame(of sample: Int64, _ rate: Int) -> Int {
        Int(sample * Int64(BandLevels.framesPerSecond) / Int64(rate))
    }
}
