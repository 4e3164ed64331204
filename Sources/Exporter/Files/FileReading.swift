internal import DurableFiles
internal import Glibc
internal import QuorumCore

/// Calls `body` with the content of a file, a block at a time.
func readBlocks(of path: String, _ body: ([UInt8]) throws(ExportError) -> Void) throws(ExportError) {
    func failure() -> ExportError {
        ExportError(
            .unreadable, path, "it cannot be read: \(SystemError.last)", remedy: "check the path and its permissions")
    }
    let blockSize = 1 << 18
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw failure() }
    defer { close(descriptor) }
    while true {
        guard let block = readBytes(from: descriptor, upTo: blockSize) else { throw failure() }
        try body(block)
        if block.count < blockSize { return }
    }
}

func readFile(_ path: String) throws(ExportError) -> [UInt8] {
    var bytes: [UInt8] = []
    try readBlocks(of: path) { (block) throws(ExportError) in bytes += block }
    return bytes
}

/// Reads `limit` bytes, or fewer at the end of the file. Returns nil and sets `errno` on failure.
func readBytes(from descriptor: CInt, upTo limit: Int) -> [UInt8]? {
    var hasFailed = false
    let bytes = [UInt8](unsafeUninitializedCapacity: limit) { buffer, count in
        while count < limit, !hasFailed {
            let result = read(descriptor, buffer.baseAddress! + count, limit - count)
            if result == 0 { break }
            if result > 0 { count += result } else { hasFailed = errno != EINTR }
        }
    }
    return hasFailed ? nil : bytes
}
