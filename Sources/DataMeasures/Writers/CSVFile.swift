internal import DatasetReader
internal import Foundation
internal import TableIO

/// Writes a table as CSV (RFC 4180). A null is an empty field, and an empty string is `""`.
enum CSVFile {
    static func write(_ table: Table, to path: String) throws {
        try Data(content(of: table, separator: ",").bytes).write(to: URL(filePath: path))
    }

    static func content(of table: Table, separator: Unicode.Scalar) -> (bytes: [UInt8], headerLength: Int) {
        var bytes: [UInt8] = []
        appendRow(table.columns.map { Array($0.name.utf8) }, separator, &bytes)
        let headerLength = bytes.count
        let texts = table.columns.map { $0.asText() }
        for row in 0..<table.rowCount {
            appendRow(
                table.columns.indices.map { column in
                    table.columns[column].isNull(row) ? nil : Array(texts[column].cell(row))
                }, separator, &bytes)
        }
        return (bytes, headerLength)
    }

    private static func appendRow(_ cells: [[UInt8]?], _ separator: Unicode.Scalar, _ bytes: inout [UInt8]) {
        for (index, cell) in cells.enumerated() {
            if index > 0 { bytes.append(UInt8(ascii: separator)) }
            guard let cell else { continue }
            guard separator == "\t" else {
                cell.withUnsafeBytes { bytes.appendCSVField($0) }
                continue
            }
            let quote = UInt8(ascii: "\"")
            let isPlain = !cell.isEmpty && !cell.contains { $0 == .tab || $0.endsLine || $0 == quote }
            bytes += isPlain ? cell : [quote] + cell.flatMap { $0 == quote ? [quote, quote] : [$0] } + [quote]
        }
        bytes.append(UInt8(ascii: "\n"))
    }
}
