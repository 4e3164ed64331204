internal import CFileHeap
internal import Glibc
internal import QuorumCore
internal import Synchronization

/// Keeps the process's resident memory below a limit, whatever the size of its data.
///
/// Blocks of 256 KiB or more, which hold the rows of large tables, come from a separate heap. Up to two fifths of the
/// limit are ordinary memory, and the rest is a memory-mapped temporary file. `MemoryMonitor` unmaps the file's pages
/// before they fill the limit. They stay in the page cache while there is room and are faulted back in on access, so a
/// limit costs time but never changes a result.
public struct MemoryBound: Sendable {
    /// The smallest limit: what the program needs before it reads any data.
    public static let minBytes = 256_000_000

    private static let minHeapBlockSize = 1 << 18
    private static let isEnforced = Atomic(false)

    public let bytes: Int
    /// The folder of the temporary file. Its disk needs room for several times the size of the data.
    public let folder: String

    /// Set if the limit is what the machine has available, rather than the user's choice.
    private var machine: MachineMemory?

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

    /// The limit that a machine sets by itself. Without room on disk, a run under it goes on in memory.
    package init(fitting machine: MachineMemory, folder: String?) {
        bytes = max(machine.available, Self.minBytes)
        let preferred = getenv("TMPDIR").map { String(cString: $0) }.flatMap { file_heap_room($0) > 0 ? $0 : nil }
        self.machine = machine
        self.folder = folder ?? preferred ?? "/var/tmp"
    }

    /// The most that a run can hold, in memory and on disk.
    package var room: (memory: Int, disk: Int) { (machine?.ceiling ?? bytes, file_heap_room(folder)) }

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
        let inMemory = bytes / 64 + (bytes - Self.minBytes) / 8 * 3
        let code = file_heap_open(
            folder, Self.minHeapBlockSize, inMemory, machine != nil, diskFull.error, diskFull.output)
        guard code == 0 else { throw unusableFolder(errno: code) }
        Self.isEnforced.store(true, ordering: .relaxed)
        let tooFew =
            machine.map {
                "\($0.ceiling / 1_000_000) MB of memory and the free disk space in \(folder) are too little for this data; "
                    + "allow more memory, choose another disk with \(option: .temporary), or measure it in parts"
            }
            ?? "\(bytes) bytes of memory are too few for this data, even with its tables on disk; raise \(option: .memory)"
        let note = machine.map {
            "note: \($0.available / 1_000_000) MB of memory are available, so some of the data is kept in \(folder)\n"
        }
        MemoryMonitor(
            memory: consume memory, limit: bytes, isStrict: machine == nil,
            maxAnonymous: machine.map { $0.ceiling / 20 * 19 } ?? bytes / 4 * 3,
            outOfMemory: formatError("memory", tooFew), spillNote: note
        ).start()
    }

    /// The peak resident memory of the process and the peak size of the temporary file, in bytes.
    public static var peaks: (memory: Int, file: Int) {
        (ResidentMemory.peak, isEnforced.load(ordering: .relaxed) ? file_heap_peak() : 0)
    }

    private func unusableFolder(errno code: Int32) -> MemoryBoundError {
        let problem =
            code == EOPNOTSUPP
            ? "\(folder) is itself in memory"
            : "cannot create a temporary file in \(folder): \(String(cString: strerror(code)))"
        return MemoryBoundError(
            "unwritable", "\(problem); choose another folder with \(option: .temporary)", path: folder)
    }
}
