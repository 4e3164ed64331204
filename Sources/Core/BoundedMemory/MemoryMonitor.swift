internal import CFileHeap
internal import CSystemCalls
internal import Glibc
internal import QuorumCore

/// Polls the process's resident memory and releases the heap's file-backed pages before it reaches a limit.
final class MemoryMonitor {
    /// Busy threads can fault in some 10 MB between two polls. On a loaded machine polls come late, which is why half
    /// of the limit is kept free.
    private static let pollMicroseconds: UInt32 = 1000

    private let memory: ResidentMemory
    private let limit: Int
    private let formatError: MemoryBound.ErrorFormatter

    init(memory: consuming ResidentMemory, limit: Int, formatError: @escaping MemoryBound.ErrorFormatter) {
        self.memory = memory
        self.limit = limit
        self.formatError = formatError
    }

    /// Starts polling on a dedicated thread, because all worker threads may be busy.
    func start() {
        var thread = pthread_t()
        pthread_create(
            &thread, nil,
            { context in
                Unmanaged<MemoryMonitor>.fromOpaque(context!).takeRetainedValue().run()
                return nil
            }, Unmanaged.passRetained(self).toOpaque())
        pthread_detach(thread)
    }

    private func run() {
        request_short_time_slice()
        while let resident = memory.bytes() {
            // Anonymous memory cannot be released, so too much of it is fatal.
            if resident.anonymous > limit / 4 * 3 { exitOutOfMemory() }
            if resident.all > limit / 2 { file_heap_release_pages() }
            usleep(Self.pollMicroseconds)
        }
    }

    private func exitOutOfMemory() -> Never {
        let texts = formatError(
            "memory",
            "\(limit) bytes of memory are too few for this data, even with its tables on disk; raise \(option: .memory)"
        )
        Self.write(texts.error, to: STDERR_FILENO)
        Self.write(texts.output, to: STDOUT_FILENO)
        _exit(2)
    }

    private static func write(_ text: String, to descriptor: Int32) {
        var text = text
        _ = text.withUTF8 { Glibc.write(descriptor, $0.baseAddress, $0.count) }
    }
}
