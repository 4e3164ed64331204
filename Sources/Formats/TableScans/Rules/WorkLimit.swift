internal import Glibc
internal import QuorumCore

/// Why a pattern or an expression cannot be used.
struct RuleError: Error {
    /// What is wrong, and what to do about it.
    let problem: Message
}

/// Limits the processor time of one pattern or expression to dozens of times what a sound one takes.
struct WorkLimit {
    private static let initialSeconds = 2.0
    private static let secondsPerRow = 20e-6
    private static let secondsPerByte = 1e-6
    /// Reading the clock takes as long as testing a short row.
    private static let rowsPerCheck = 64
    private static let bytesPerCheck = 1 << 14

    private var deadline = Self.now + Self.initialSeconds
    private var nextCheck = 0.0
    private var rows = 0
    private var uncheckedBytes = 0

    /// Accounts for one more row, of this many bytes.
    mutating func isExceeded(after bytes: Int) -> Bool {
        deadline += Self.secondsPerRow + Self.secondsPerByte * Double(bytes)
        rows = rows + 1
        uncheckedBytes = uncheckedBytes + bytes
        guard rows < Self.rowsPerCheck || rows % Self.rowsPerCheck == 0 || uncheckedBytes > Self.bytesPerCheck else {
            return false
        }
        uncheckedBytes = 0
        // The thread's own time takes a system call, and it cannot pass faster than the wall clock.
        guard case let wallTime = Self.seconds(on: CLOCK_MONOTONIC), wallTime >= nextCheck else { return false }
        let remaining = deadline - Self.now
        nextCheck = wallTime + remaining
        return remaining < 0
    }

    private static var now: Double { seconds(on: CLOCK_THREAD_CPUTIME_ID) }

    private static func seconds(on clock: clockid_t) -> Double {
        var time = timespec()
        clock_gettime(clock, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) * 1e-9
    }
}
