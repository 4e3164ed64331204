/// Maps sample offsets to seconds on the container's timeline, which may start late and may have gaps.
///
/// In concatenated files, the container's timestamps restart. The timeline continues there, as it does in a player.
struct Timeline: Sendable, Equatable {
    enum Discontinuity: Sendable, Equatable {
        /// A jump in seconds: forwards if audio is missing, backwards if error concealment produced too much.
        case jump(Double)
        /// The container's timestamps restarted.
        case newClock
    }

    /// A jump of the timestamps just before a sample.
    struct Jump: Sendable, Equatable {
        let sample: Int64
        let seconds: Double
    }

    /// A sample with a known time. Later samples are timed from it, up to the next anchor.
    private struct Anchor: Sendable, Equatable {
        let sample: Int64
        let seconds: Double
    }

    /// Smaller jumps are timestamp rounding: 1 ms in Matroska, and more with some muxers.
    static let tolerance = 0.05
    /// The tolerance after a decoding error, where even a small jump may be lost packets.
    static let damageTolerance = 0.002
    /// The largest backward jump that error concealment can explain.
    private static let maxConcealment = 1.0
    /// A longer gap is a clock reset, in formats that allow one. This is ffmpeg's `dts_delta_threshold`.
    private static let maxGap = 10.0

    let sampleRate: Int
    private let mayChangeClock: Bool
    private var anchors: [Anchor] = []
    /// The correction added to the container's timestamps after a clock reset.
    private var offset = 0.0

    /// - Parameter mayChangeClock: Whether the container's clock may also reset to a later time.
    init(sampleRate: Int, mayChangeClock: Bool = false) {
        self.sampleRate = sampleRate
        self.mayChangeClock = mayChangeClock
    }

    /// Records the container's timestamp for a sample, and returns the discontinuity there, if any.
    ///
    /// - Parameter isAfterDamage: Whether the preceding packets failed to decode.
    mutating func record(sample: Int64, seconds: Double, isAfterDamage: Bool = false) -> Discontinuity? {
        guard let last = anchors.last else {
            anchors.append(Anchor(sample: sample, seconds: seconds))
            return nil
        }
        let expected = at(sample, after: last)
        let jump = seconds + offset - expected
        guard abs(jump) > (isAfterDamage ? Self.damageTolerance : Self.tolerance) else { return nil }
        if jump < (isAfterDamage ? -Self.maxConcealment : 0) || mayChangeClock && jump > Self.maxGap {
            offset = expected - seconds
            return .newClock
        }
        anchors.append(Anchor(sample: sample, seconds: seconds + offset))
        return .jump(jump)
    }

    /// Returns the time in seconds at which `sample` starts.
    func seconds(atStartOf sample: Int64) -> Double {
        at(sample, after: lastAnchor(before: sample + 1))
    }

    /// Returns the time at which the previous sample ends. This differs from the start of `sample` only at a jump.
    func seconds(atEndBefore sample: Int64) -> Double {
        at(sample, after: lastAnchor(before: sample))
    }

    /// Returns the sample that starts nearest to a finite time. It may lie past the end, but never before the start.
    func sample(at seconds: Double) -> Int64 {
        guard seconds > 0 else { return 0 }
        let index = anchors.lastIndex { $0.seconds <= seconds } ?? 0
        let anchor = anchors.isEmpty ? Anchor(sample: 0, seconds: 0) : anchors[index]
        let offset = ((seconds - anchor.seconds) * Double(sampleRate)).rounded()
        let sample = anchor.sample + Int64(min(max(0, offset), 1e18))
        return index + 1 < anchors.count ? min(sample, anchors[index + 1].sample) : sample
    }

    /// Returns the last anchor before a sample, or else the first one.
    ///
    /// - Complexity: O(log anchors).
    private func lastAnchor(before sample: Int64) -> Anchor? {
        var (low, high) = (0, anchors.count)
        while high - low > 1 {
            let middle = (low + high) / 2
            if anchors[middle].sample < sample { low = middle } else { high = middle }
        }
        return anchors.isEmpty ? nil : anchors[low]
    }

    private func at(_ sample: Int64, after anchor: Anchor?) -> Double {
        guard let anchor else { return Double(sample) / Double(sampleRate) }
        return anchor.seconds + Double(sample - anchor.sample) / Double(sampleRate)
    }
}
