internal import Glibc
internal import QuorumCore

/// Converts worksheet rows to CSV, quoting all strings.
final class WorksheetCSVWriter: WorksheetRowSink {
    /// The CSV written since the last `clear()`.
    private(set) var text: [UInt8] = []
    /// Maps CSV lines to sheet row numbers.
    private(set) var rows = RowLines()
    let isDone = false

    private let columns: Range<Int>
    private let strings: UTF8Column
    private let formats: [SerialDate.Format?]
    private let dates: SerialDate
    private var line = 0
    private var row = 0

    init(columns: Range<Int>, strings: UTF8Column, formats: [SerialDate.Format?], dates: SerialDate) {
        self.columns = columns
        self.strings = strings
        self.formats = formats
        self.dates = dates
    }

    func clear() { text.removeAll(keepingCapacity: true) }

    func add(_ number: Int, _ cells: [WorksheetCell], _ bytes: [UInt8]) {
        // Gaps in the row numbers become blank lines. A repeated row number is treated as the next row.
        if row > 0, number > row + 1 {
            let count = number - row - 1
            text.append(contentsOf: repeatElement(.lineFeed, count: count))
            line += count
        }
        row = max(row + 1, number)
        rows.append(row: line, line: row)
        var column = columns.lowerBound
        for cell in cells {
            text.append(contentsOf: repeatElement(.comma, count: cell.column - column))
            column = cell.column
            append(cell, bytes)
        }
        text.append(contentsOf: repeatElement(.comma, count: columns.upperBound - 1 - column))
        text.append(.lineFeed)
        line += 1
    }

    private func append(_ cell: WorksheetCell, _ bytes: [UInt8]) {
        switch cell.kind {
        case .number: bytes.withUnsafeBufferPointer { appendNumber($0, cell) }
        case .bool: text.append(contentsOf: (bytes[cell.value.lowerBound] == UInt8(ascii: "0") ? "false" : "true").utf8)
        case .text:
            var string = Array(bytes[cell.value])
            string.decodeExcelEscapes()
            appendQuoted(string[...])
        case .sharedText:
            guard let index = Int(String(decoding: bytes[cell.value], as: UTF8.self)), 0..<strings.count ~= index else {
                return
            }
            appendQuoted(strings.bytes[strings.range(index)])
        }
    }

    private func appendQuoted(_ value: ArraySlice<UInt8>) {
        guard !value.isEmpty else { return }
        text.append(.quote)
        for byte in value {
            if byte == .quote { text.append(.quote) }
            if byte == .lineFeed { line += 1 }
            text.append(byte)
        }
        text.append(.quote)
    }

    /// Writes the shortest decimal that round-trips, not the 17 digits stored in the file.
    private func appendNumber(_ bytes: UnsafeBufferPointer<UInt8>, _ cell: WorksheetCell) {
        let digits = bytes[cell.value]
        let format = formats.indices.contains(cell.style) ? formats[cell.style] : nil
        if format == nil, digits.count < 16, digits.allSatisfy({ $0.isASCIIDigit }) {
            text.append(contentsOf: digits)
            return
        }
        let spelled = String(decoding: digits, as: UTF8.self)
        guard let value = Double(spelled) else {
            appendQuoted(Array(digits)[...])
            return
        }
        if let format, let date = dates.text(value, format) {
            text.append(contentsOf: date.utf8)
        } else if value == value.rounded(), abs(value) < 1e15 {
            text.append(contentsOf: String(Int(value)).utf8)
        } else {
            text.append(contentsOf: "\(value)".utf8)
        }
    }
}
