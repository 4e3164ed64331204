internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Builds CSV in which each line starts with the location of a row of the dataset.
struct RowListCSV {
    private(set) var bytes: [UInt8]
    private let splits: [Dataset.Split]
    private let subset: String?
    /// The file of the previous line and the position of its first row. Rows in ascending order need no search.
    private var cursor = (split: 0, file: 0, start: 0)

    /// - Parameters:
    ///   - columns: The names of the columns after the location.
    ///   - subset: If not nil, the location starts with it.
    init(_ splits: [Dataset.Split], columns: [String], subset: String? = nil) {
        (self.splits, self.subset) = (splits, subset)
        let location = (subset == nil ? [] : ["subset"]) + ["split", "position", "file", "row"]
        bytes = Array(((location + columns).joined(separator: ",") + "\n").utf8)
    }

    /// Appends a line with the row's location and the fields that `fields` appends.
    mutating func appendLine(split: Int, row: Int, fields: (inout Self) -> Void) {
        let (position, files) = (splits[split].position(row), splits[split].files)
        if split != cursor.split || position < cursor.start { cursor = (split, 0, 0) }
        while cursor.file + 1 < files.count, position >= cursor.start + files[cursor.file].rows {
            cursor = (split, cursor.file + 1, cursor.start + files[cursor.file].rows)
        }
        if let subset {
            appendEscaped(subset)
            bytes.append(UInt8(ascii: ","))
        }
        appendEscaped(splits[split].name)
        append(position)
        append(files.count > 1 ? files[cursor.file].path : nil)
        append(position - cursor.start)
        fields(&self)
        bytes.append(UInt8(ascii: "\n"))
    }

    mutating func append(_ text: String?) {
        bytes.append(UInt8(ascii: ","))
        if let text { appendEscaped(text) }
    }

    mutating func append(_ number: Int?) {
        bytes.append(UInt8(ascii: ","))
        if let number { bytes.appendDecimal(Int64(number)) }
    }

    /// Passes the bytes to `write` and empties the buffer.
    mutating func flush(to write: ([UInt8]) throws -> Void) rethrows {
        try write(bytes)
        bytes.removeAll(keepingCapacity: true)
    }

    private mutating func appendEscaped(_ text: String) {
        var text = text
        text.withUTF8 { bytes.appendCSVField(UnsafeRawBufferPointer($0)) }
    }
}
