internal import CFileHeap
internal import CSystemCalls
internal import Glibc

/// Polls the process's resident memory and releases the heap's file-backed pages before it reaches a limit.
final class MemoryMonitor {
    private let memory: ResidentMemory
    private let limit: Int
    private let maxAnonymous: Int
    private let outOfMemory: (error: String, output: String)
    private let isStrict: Bool
    private var spillNote: String?
    private var detector = ThrashingDetector()
    private var releasesPages = true

    /// - Parameters:
    ///   - isStrict: Whether the limit is the user's, so that thrashing under it ends the process too.
    ///   - maxAnonymous: Memory without a file cannot be released, so more of it ends the process with `outOfMemory`.
    ///   - spillNote: What to write to standard error when the file is first used.
    init(
        memory: consuming ResidentMemory, limit: Int, isStrict: Bool, maxAnonymous: Int,
        outOfMemory: (error: String, output: String),
        spillNote: String?
    ) {
        self.memory = memory
        (self.limit, self.isStrict, self.maxAnonymous) = (limit, isStrict, maxAnonymous)
        (self.outOfMemory, self.spillNote) = (outOfMemory, spillNote)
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
        // Busy threads can fault in some 10 MB a millisecond.
        let pause = UInt32(min(max(limit / 1_000_000, 1000), 10_000))
        // The program and its libraries, which are resident even when the heap's file is not.
        var code = 0
        while let resident = memory.bytes() {
            if resident.anonymous > maxAnonymous { exitOutOfMemory() }
            if file_heap_peak() == 0 {
                code = resident.all - resident.anonymous
            } else {
                if let note = spillNote.take() { Self.write(note, to: STDERR_FILENO) }
                // On a loaded machine polls come late, so the file gets only half of the room that is left.
                let fixed = resident.anonymous + code
                if resident.all - fixed > max((limit - fixed) / 2, limit / 16) { release(resident.all - fixed) }
            }
            usleep(pause)
        }
    }

    private func release(_ bytes: Int) {
        guard releasesPages else { return }
        file_heap_release_pages()
        guard detector.isThrashing(afterReleasing: bytes, of: file_heap_peak()) else { return }
        if isStrict { exitOutOfMemory() }
        // The machine's own limit is also kept by the kernel, which evicts pages only when it must.
        releasesPages = false
    }

    private func exitOutOfMemory() -> Never {
        Self.write(outOfMemory.error, to: STDERR_FILENO)
        Self.write(outOfMemory.output, to: STDOUT_FILENO)
        _exit(2)
    }

    private static func write(_ text: String, to descriptor: Int32) {
        var text = text
        _ = text.withUTF8 { Glibc.write(descriptor, $0.baseAddress, $0.count) }
    }
}
