internal import DurableFiles
internal import Glibc
internal import Synchronization

/// Bytes that are appended and read back. Beyond a few megabytes, they move to a nameless file in TMPDIR or /var/tmp.
///
/// What cannot be written there stays in memory.
package final class SpillFile: Sendable {
    private struct State {
        var descriptor: CInt = -1
        var isWritable = true
        /// The length of the file, which `tail` continues.
        var written = 0
        var tail: [UInt8] = []

        mutating func flush() {
            if descriptor < 0 { descriptor = NamelessFile.create() }
            isWritable = pwrite(descriptor, tail, tail.count, written) == tail.count
            guard isWritable else { return }
            written += tail.count
            tail.removeAll(keepingCapacity: true)
        }
    }

    private static let maxBytesInMemory = 4 << 20

    private let state = Mutex(State())

    package init() {}

    deinit { state.withLock { if $0.descriptor >= 0 { close($0.descriptor) } } }

    /// - Returns: The offset of the first element, in bytes.
    func append<Element: BitwiseCopyable>(_ elements: [Element]) -> Int {
        state.withLock { state in
            if state.isWritable, state.tail.count >= Self.maxBytesInMemory { state.flush() }
            defer { elements.withUnsafeBytes { state.tail += $0 } }
            return state.written + state.tail.count
        }
    }

    /// Reads elements that one call appended.
    func read<Element: BitwiseCopyable>(_ count: Int, at offset: Int) -> [Element] {
        guard count > 0 else { return [] }
        let length = count * MemoryLayout<Element>.stride
        return Array(unsafeUninitializedCapacity: count) { elements, initialized in
            initialized = count
            let target = UnsafeMutableRawPointer(elements.baseAddress!)
            let descriptor = state.withLock { state -> CInt? in
                let start = offset - state.written
                guard start >= 0 else { return state.descriptor }
                state.tail.withUnsafeBytes { target.copyMemory(from: $0.baseAddress! + start, byteCount: length) }
                return nil
            }
            // As with a failing swap device, going on would give wrong results.
            if let descriptor, pread(descriptor, target, length, offset) != length {
                fatalError("a temporary file cannot be read back; check the disk of $TMPDIR")
            }
        }
    }
}
