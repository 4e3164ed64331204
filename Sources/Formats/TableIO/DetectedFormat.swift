internal import QuorumCore

/// The format of a file, from its name and its first bytes.
struct DetectedFormat {
    let format: TableFormat
    private(set) var notes: [TableNote] = []

    /// - Parameters:
    ///   - name: the file name that suggests the format. Errors use `path` instead.
    ///   - stated: the format the user specified. Only a Parquet, Arrow or Excel signature overrides it, since no other
    ///     reader could parse those files.
    init(start: UnsafeBufferPointer<UInt8>, name: String, path: String, stated: TableFormat?) throws(TableError) {
        let named = stated ?? (try? TableFormat(path: name))
        if let binary = Self.binaryFormat(start) {
            format = binary
            if let named, named != binary {
                notes = [
                    TableNote(.format, "the file is actually \(binary.title), not \(named.title), and was read as such")
                ]
            }
            return
        }
        let isPlain = TableFormat.isPlainText(name)
        if let kind = FileKind(start: Array(start), name: name), !kind.mayBeTable || named == nil && !isPlain {
            throw TableError(kind, path: path, needing: .table)
        }
        let text = start.dropFirst(start.starts(with: TextSniffer.byteOrderMark) ? 3 : 0)
        let firstCharacters = text.lazy.filter { $0 > .space }.prefix(2)
        let isJSON = firstCharacters.first == UInt8(ascii: "{") || firstCharacters.first == UInt8(ascii: "[")
        switch named {
        case .excel?:
            format = isJSON ? .jsonl : .csv
            notes = [TableNote(.format, "the file is read as \(format.title) because it is not an Excel workbook")]
        case .csv?, .tsv?:
            // No CSV header starts like this.
            let isMisnamed = stated == nil && ["{\"", "[{", "[["].contains { firstCharacters.elementsEqual($0.utf8) }
            format = isMisnamed ? .jsonl : named!
            if isMisnamed {
                notes = [TableNote(.format, "the file is actually JSON, not \(named!.title), and was read as such")]
            }
        case let named?: format = named
        case nil:
            // Pipes have no extension: /dev/fd/63.
            format = isPlain ? isJSON ? .jsonl : .csv : try TableFormat(path: name)
        }
    }

    private static func binaryFormat(_ start: UnsafeBufferPointer<UInt8>) -> TableFormat? {
        if start.starts(with: "PAR1".utf8) { return .parquet }
        if start.starts(with: "ARROW1".utf8) { return .arrow }
        // Other zip archives have been unpacked.
        if Compression(start: start) == .zip { return .excel }
        return nil
    }
}
