import CSystemCalls
import Glibc
import QuorumCore

/// Resource limits for the current process, to contain the decoding of untrusted input.
public struct ResourceLimits: Sendable, Equatable {
    /// The lowest allowed memory limit. Thread stacks alone need this much.
    public static let minMemory: UInt64 = 128 << 20

    /// The limit on allocated memory in bytes (`RLIMIT_DATA`). Code and mapped files do not count.
    public var memory: UInt64?
    /// The limit on CPU time in seconds.
    public var processorSeconds: UInt64?
    /// The limit on each written file in bytes. The largest file is the spool of decoded samples.
    public var fileSize: UInt64?

    public init(memory: UInt64? = nil, processorSeconds: UInt64? = nil, fileSize: UInt64? = nil) {
        self.memory = memory
        self.processorSeconds = processorSeconds
        self.fileSize = fileSize
    }

    /// Applies the limits to this process irreversibly.
    ///
    /// At the CPU limit the process receives SIGXCPU, and is killed 5 s later. A write beyond the file size limit fails
    /// with an error.
    public func apply() throws(ChunkingError) {
        if let memory {
            guard memory >= Self.minMemory else {
                throw ChunkingError(
                    .invalidSettings, path: "limits", "\(memory) bytes of memory is not enough to start",
                    remedy: "allow \(Self.minMemory) or more")
            }
            try Self.limit(RLIMIT_DATA, soft: memory, hard: memory, "memory")
        }
        if let processorSeconds {
            try Self.limit(
                RLIMIT_CPU, soft: processorSeconds, hard: processorSeconds + 5, "processor time")
        }
        if let fileSize {
            signal(SIGXFSZ, SIG_IGN)
            try Self.limit(RLIMIT_FSIZE, soft: fileSize, hard: fileSize, "file size")
        }
    }

    /// Makes `malloc` return large freed blocks to the system immediately. By default it keeps them for reuse, which
    /// raises peak memory for long recordings.
    public static func returnLargeBlocks() { return_blocks_from(1 << 20) }

    /// Blocks network access for this process irreversibly.
    ///
    /// - Returns: Whether the kernel enforces it, which requires seccomp (Linux 3.17 or later).
    public static func forbidNetwork() -> Bool { forbid_sockets() == 0 }

    private static func limit(_ resource: __rlimit_resource, soft: UInt64, hard: UInt64, _ name: String)
        throws(ChunkingError)
    {
        var limit = rlimit(rlim_cur: rlim_t(soft), rlim_max: rlim_t(hard))
        guard setrlimit(__rlimit_resource_t(resource.rawValue), &limit) == 0 else {
            throw ChunkingError(
                .invalidSettings, path: "limits",
                "the limit of \(soft) on \(name) can't be set (\(String(cString: strerror(errno))))",
                remedy: "use a limit no higher than the parent process's")
        }
    }
}
