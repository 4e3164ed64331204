internal import Glibc
import QuorumCore

/// The resident set size of this process, as the kernel reports it.
struct ResidentMemory: ~Copyable {
    private static let pageSize = sysconf(Int32(_SC_PAGESIZE))

    private let file: Int32

    /// Returns nil if `/proc` is not mounted.
    init?() {
        file = open("/proc/self/statm", O_RDONLY | O_CLOEXEC)
        if file < 0 { return nil }
    }

    deinit { close(file) }

    /// All resident bytes, and the anonymous ones among them. Only file-backed pages can be released.
    func bytes() -> (all: Int, anonymous: Int)? {
        withUnsafeTemporaryAllocation(byteCount: 256, alignment: 8) { buffer in
            let count = pread(file, buffer.baseAddress, buffer.count, 0)
            guard count > 0 else { return nil }
            // The first three fields count virtual, resident and file-backed resident pages.
            let fields = buffer[..<count].split(separator: UInt8(ascii: " ")).prefix(3).map { field in
                field.reduce(0) { $0 * 10 + Int($1 &- UInt8(ascii: "0")) }
            }
            guard fields.count == 3 else { return nil }
            return (fields[1] * Self.pageSize, (fields[1] - fields[2]) * Self.pageSize)
        }
    }

    /// The peak resident bytes since the last `exec`, or 0 if unknown.
    ///
    /// `getrusage` will not do, because its peak includes the process that this one was forked from.
    static var peak: Int { (KernelFile("/proc/self/status")["VmHWM:"] ?? 0) * 1024 }
}
