internal import CByteScans
internal import QuorumCore

/// Checks on the first bytes of a text file.
enum TextSniffer {
    static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

    /// Why a file that starts with `bytes` cannot be read as UTF-8, or nil if it can.
    static func problem(with bytes: UnsafeBufferPointer<UInt8>) -> Message? {
        if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
            return "the text is UTF-16; save it as UTF-8"
        }
        if bytes.starts(with: "PAR1".utf8) { return "this is a Parquet file; name it .parquet" }
        if bytes.starts(with: "ARROW1".utf8) { return "this is an Arrow file; name it .arrow" }
        if bytes.prefix(4096).contains(0) { return "this is not a text file; check its format" }
        return nil
    }
}

func isUTF8(_ bytes: Span<UInt8>) -> Bool {
    bytes.withUnsafeBytes { scan_is_utf8($0.baseAddress, $0.count) }
}
