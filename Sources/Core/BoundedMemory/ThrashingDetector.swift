internal import Glibc

/// Notices when a process does little but fault released pages back in.
///
/// That happens if a table with random access is larger than the limit leaves room for. A scan can be mostly system
/// time too, but it maps each page only once.
struct ThrashingDetector {
    /// A shorter spell is put up with.
    private static let minSeconds = 30.0
    private static let minTimesMapped = 50
    private static let minSystemShare = 0.5

    private var last = Self.cpuSeconds
    private var spell = (seconds: 0.0, releasedBytes: 0)

    mutating func isThrashing(afterReleasing bytes: Int, of fileBytes: Int) -> Bool {
        spell.releasedBytes += bytes
        let now = Self.cpuSeconds
        guard case let seconds = now.all - last.all, seconds >= 2 else { return false }
        if now.system - last.system > Self.minSystemShare * seconds { spell.seconds += seconds } else { spell = (0, 0) }
        last = now
        return spell.seconds >= Self.minSeconds && spell.releasedBytes >= Self.minTimesMapped * fileBytes
    }

    private static var cpuSeconds: (all: Double, system: Double) {
        var ticks = tms()
        times(&ticks)
        let rate = Double(sysconf(Int32(_SC_CLK_TCK)))
        return (Double(ticks.tms_utime + ticks.tms_stime) / rate, Double(ticks.tms_stime) / rate)
    }
}
