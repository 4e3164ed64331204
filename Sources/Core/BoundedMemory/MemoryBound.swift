internal import CFileHeap
internal import Glibc
internal import QuorumCore

/// Keeps the process's resident memory below a limit, whatever the size of its data.
///
/// Blocks of 256 KiB or more, which hold the rows of large tables, come from a separate heap. Up to 1/64 of the limit
/// is ordinary memory, and the rest is a memory-mapped temporary file. Whenever resident memory reaches half the limit,
/// `MemoryMonitor` unmaps the file's pages. They stay in the page cache while there is room and are faulted back in on
/// access, so a limit costs time but never changes a result.
public struct MemoryBound: Sendable {
    /// The smallest limit: what the program needs before it reads any data.
    public static let minBytes = 256_000_000

    private static let minHeapBlockSize = 1 << 18

    public let bytes: Int
    /// The folder of the temporary file. Its disk needs room for several times the size of the data.
    public let folder: String

    /// Formats a fatal error as the texts to write to standard error and standard output.
    public typealias ErrorFormatter = @Sendable (_ code: String, _ message: String) -> (error: String, output: String)

    /// - Parameter folder: Defaults to `TMPDIR`, or else to `/var/tmp`, which unlike `/tmp` is rarely a tmpfs.
    public init(bytes: Int, folder: String? = nil) throws(MemoryBoundError) {
        guard bytes >= Self.minBytes else {
            throw MemoryBoundError(
                "usage", "\(bytes) bytes of memory are too few; allow \(Self.minBytes / 1_000_000)MB or more")
        }
        self.bytes = bytes
        self.folder = folder ?? getenv("TMPDIR").map { String(cString: $0) } ?? "/var/tmp"
    }

    /// Enforces the limit for the rest of the process's life.
    ///
    /// If the disk fills up or the limit cannot be kept, the process prints an error and exits with status 2.
    ///
    /// - Important: Call this once, before reading input or writing output. Only the dynamic linker can replace
    ///   `malloc`, so the call restarts the program with the heap preloaded, and all code before it runs twice.
    public func enforce(formatError: @escaping ErrorFormatter) throws(MemoryBoundError) {
        guard let memory = ResidentMemory() else {
            throw MemoryBoundError("memory", "memory usage cannot be read from /proc; run without \(option: .memory)")
        }
        if let reason = file_heap_preload(CommandLine.unsafeArgv) {
            throw MemoryBoundError(
                "memory",
                "\(option: .memory) needs \(FILE_HEAP_LIBRARY), which cannot be loaded (\(String(cString: reason))); "
                    + "install it next to the program, or run without \(option: .memory)")
        }
        // Arrow's own allocator would bypass the heap.
        setenv("ARROW_DEFAULT_MEMORY_POOL", "system", 1)
        let diskFull = formatError(
            "disk_full",
            "\(folder): the disk is full; free some space, or choose another disk with \(option: .temporary)")
        let code = file_heap_open(folder, Self.minHeapBlockSize, bytes / 64, diskFull.error, diskFull.output)
        guard code == 0 else { throw unusableFolder(errno: code) }
        MemoryMonitor(memory: consume memory, limit: bytes, formatError: formatError).start()
    }

    /// The peak resident memory of the process and the peak size of the temporary file, in bytes.
    public static var peaks: (memory: Int, file: Int) {
        (ResidentMemory.peak, file_heap_is_preloaded() ? file_heap_peak() : 0)
    }

    private func unusableFolder(errno code: Int32) -> MemoryBoundError {
        let problem =
            code == EOPNOTSUPP
            ? "\(folder) is itself in memory, or its file system does not support O_TMPFILE"
            : "cannot create a temporary file in \(folder): \(String(cString: strerror(code)))"
        return MemoryBoundError(
            "unwritable", "\(problem); choose another folder with \(option: .temporary)", path: folder)
    }
}
