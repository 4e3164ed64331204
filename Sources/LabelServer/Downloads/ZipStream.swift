import CArchive
import LabelServices

/// Compresses members of unknown length into a zip archive, which can be sent while it grows.
final class ZipStream {
    private final class Output { var bytes: [UInt8] = [] }

    private let handle: OpaquePointer
    private let output = Output()

    init() throws {
        if let problem = quorum_libarchive_load() {
            throw ServerError(.failed, "Workbooks need libarchive; install it (\(String(cString: problem))).")
        }
        guard let handle = archive_write_new() else { fatalError("out of memory") }
        self.handle = handle
        try check(archive_write_set_format_zip(handle))
        // Some spreadsheet programs refuse Zip64, which is the default for members of unknown length.
        try check(archive_write_set_options(handle, "zip:!zip64"))
        try check(archive_write_set_bytes_per_block(handle, 0))
        let status = archive_write_open(
            handle, Unmanaged.passUnretained(output).toOpaque(), nil,
            { _, context, bytes, count in
                guard let context else { return -1 }
                let output = Unmanaged<Output>.fromOpaque(context).takeUnretainedValue()
                output.bytes.append(contentsOf: UnsafeRawBufferPointer(start: bytes, count: count))
                return count
            }, nil)
        try check(status)
    }

    deinit { archive_write_free(handle) }

    func beginMember(named name: String) throws {
        let entry = archive_entry_new()
        defer { archive_entry_free(entry) }
        archive_entry_set_pathname(entry, name)
        archive_entry_set_mode(entry, 0o100644)
        try check(archive_write_header(handle, entry))
    }

    func write(_ text: String) throws {
        guard archive_write_data(handle, text, text.utf8.count) == text.utf8.count else { throw failure }
    }

    func finish() throws { try check(archive_write_close(handle)) }

    /// Returns what the archive has grown by since the last call.
    func takeBytes() -> [UInt8] {
        defer { output.bytes = [] }
        return output.bytes
    }

    private func check(_ status: Int32) throws {
        guard status == ARCHIVE_OK else { throw failure }
    }

    private var failure: ServerError {
        let reason = archive_error_string(handle).map { String(cString: $0) } ?? "unknown failure"
        return ServerError(.failed, "A workbook could not be packed: \(reason)")
    }
}
