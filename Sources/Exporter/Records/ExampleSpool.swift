internal import DurableFiles
internal import Glibc
internal import LabelStore
internal import Synchronization

/// Keeps the pages of examples that an export has read from the database, for its later passes.
///
/// The pages are in a file without a name, so they need no memory and vanish with the process. The spool is only a
/// cache: a page that it has no room for is read from the database again.
final class ExampleSpool: Sendable {
    private struct Contents: ~Copyable {
        let descriptor: CInt
        /// The bytes of the file that hold each range of ordinals.
        var pages: [Range<Int>: Range<Int>] = [:]
        var length = 0

        deinit { close(descriptor) }
    }

    private let capacity: Int
    private let contents: Mutex<Contents?>

    /// - Parameter folder: A folder on the disk that is to hold the pages.
    init(in folder: String) {
        capacity = Self.capacity(in: folder)
        let descriptor = NamelessFile.create(in: folder)
        contents = Mutex(descriptor >= 0 ? Contents(descriptor: descriptor) : nil)
    }

    /// Returns the page that was added for exactly these ordinals, if any.
    func page(at ordinals: Range<Int>) -> PackedRows? {
        contents.withLock { contents in
            guard let descriptor = contents?.descriptor, let range = contents?.pages[ordinals] else { return nil }
            let bytes = [UInt8](unsafeUninitializedCapacity: range.count) { buffer, count in
                count = max(pread(descriptor, buffer.baseAddress, range.count, range.lowerBound), 0)
            }
            return bytes.count == range.count ? PackedRows(bytes: bytes) : nil
        }
    }

    /// Keeps a page if there is room for it. A failed write discards all pages, since it suggests a full disk.
    func add(_ page: PackedRows, at ordinals: Range<Int>) {
        contents.withLock { contents in
            guard let descriptor = contents?.descriptor, let start = contents?.length else { return }
            let range = start..<start + page.bytes.count
            guard range.upperBound <= capacity else { return }
            guard pwrite(descriptor, page.bytes, range.count, start) == range.count else {
                contents = nil
                return
            }
            contents?.pages[ordinals] = range
            contents?.length = range.upperBound
        }
    }

    /// Discards all pages, and gives their space back.
    func discard() { contents.withLock { $0 = nil } }

    /// Returns the number of bytes that a spool may take: a quarter of the disk's free space, because the export's own
    /// files need the rest, and no more than the process may write to one file.
    private static func capacity(in folder: String) -> Int {
        var disk = statvfs()
        var fileSize = rlimit()
        guard statvfs(folder, &disk) == 0, getrlimit(__rlimit_resource_t(RLIMIT_FSIZE.rawValue), &fileSize) == 0 else {
            return 0
        }
        return Int(clamping: min(disk.f_bavail / 4 * disk.f_frsize, fileSize.rlim_cur))
    }
}
