import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore
import TableIO

/// A copy of a table with some labels changed. In CSV, TSV and JSON, every other byte stays as it is.
struct CorrectedFile {
    private typealias Edit = (range: Range<Int>, bytes: [UInt8])

    private(set) var name: String
    /// Whether the table had to be written anew, as Parquet or as CSV.
    private(set) var isConverted = false

    /// Writes the copy into `folder`.
    init(_ file: String, changes: [DoubtedRows.Change], in folder: String) throws {
        name = file
        guard let column = changes.first?.cell.column else {
            try FileManager.default.copyItem(atPath: file, toPath: "\(folder)/\(name)")
            return
        }
        let texts = Dictionary(uniqueKeysWithValues: changes.map { ($0.cell.row, $0.text) })
        let format = try TableFormat(path: file)
        var options = TableOptions()
        if format.isDelimited { options.locatedColumns = [column] }
        let table = try TableReader.read(file, options: options)
        guard let labels = table[column], texts.keys.allSatisfy({ $0 < table.rowCount }) else {
            throw DatasetError("unknown_column", file, "its labels are not in a column of their own; flatten the table")
        }
        if format.isText {
            let bytes = [UInt8](try Data(contentsOf: URL(filePath: file)))
            let edits =
                format.isDelimited
                ? Self.edits(ofDelimited: bytes, labels, texts, separator: table.separator)
                : Self.edits(ofJSON: bytes, labels, texts)
            if let edits {
                try AtomicFile.write(Self.applying(edits, to: bytes), to: "\(folder)/\(name)")
                return
            }
        }
        isConverted = true
        let corrected = try Self.column(labels, with: texts, in: file)
        let columns = table.columns.map { $0.name == column ? corrected : $0 }
        if format.storesClassNames {
            if format != .parquet { name += ".parquet" }
            try Table(columns: columns).writeParquet(to: "\(folder)/\(name)", classLabels: table.classLabels)
        } else {
            if format != .csv { name += ".csv" }
            try AtomicFile.write(table.replacing(columns).csv, to: "\(folder)/\(name)")
        }
    }

    private static func applying(_ edits: [Edit], to bytes: [UInt8]) -> [UInt8] {
        var result: [UInt8] = []
        var position: Int = 0
        for edit in edits.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
            result += bytes[position..<edit.range.lowerBound]
            result += edit.bytes
            position = edit.range.upperBound
        }
        return result + bytes[position...]
    }

    /// Returns nil if a cell is not in the file as it was read, as in UTF-16, or the new one cannot be written there.
    private static func edits(
        ofDelimited bytes: [UInt8], _ labels: Column, _ texts: [Int: String], separator: UInt8?
    ) -> [Edit]? {
        guard case .utf8(let cells) = labels.storage, let offsets = labels.sourceOffsets,
            texts.values.allSatisfy({ $0.allSatisfy(\.isASCII) }) || String(validating: bytes, as: UTF8.self) != nil
        else { return nil }
        let quote = UInt8(ascii: "\"")
        var edits: [Edit] = []
        for (row, text) in texts {
            let range = offsets.range(cells.range(row), row: row, in: cells)
            guard range.upperBound <= bytes.count, bytes[range] == cells.bytes[cells.range(row)],
                !text.utf8.contains(quote)
            else { return nil }
            let isQuoted = range.lowerBound > 0 && bytes[range.lowerBound - 1] == quote
            let needsQuotes = !isQuoted && text.utf8.contains { $0 == separator || $0 < 0x20 }
            edits.append((range, needsQuotes ? [quote] + text.utf8 + [quote] : Array(text.utf8)))
        }
        return edits
    }

    /// Returns nil unless the file has one object for each row, one after another or in an array.
    private static func edits(ofJSON bytes: [UInt8], _ labels: Column, _ texts: [Int: String]) -> [Edit]? {
        let name = Array(labels.name.utf8)
        var ranges: [Range<Int>?] = []
        let isParsed = bytes.withUnsafeBufferPointer { buffer in
            var cursor = JSONCursor(buffer)
            if bytes.starts(with: "\u{FEFF}".utf8) { cursor.position = 3 }
            while true {
                cursor.skipWhitespace()
                if cursor.isAtEnd { return true }
                if "[,]".utf8.contains(cursor.peek) {
                    cursor.position += 1
                    continue
                }
                guard cursor.peek == UInt8(ascii: "{") else { return false }
                ranges.append(nil)
                do throws(JSONError) {
                    try cursor.forEachMember { (cursor, key) throws(JSONError) in
                        let start = cursor.position
                        try cursor.skipValue()
                        if key == name { ranges[ranges.count - 1] = start..<cursor.position }
                    }
                } catch {
                    return false
                }
            }
        }
        guard isParsed, ranges.count == labels.count else { return nil }
        var edits: [Edit] = []
        for (row, text) in texts {
            guard let range = ranges[row] else { return nil }
            let isLiteral = text.wholeMatch(of: #/true|false|-?(0|[1-9][0-9]*)(\.[0-9]+)?/#) != nil
            var value: [UInt8] = []
            if isLiteral, bytes[range.lowerBound] != UInt8(ascii: "\"") {
                value += text.utf8
            } else {
                value.appendJSONString(text)
            }
            edits.append((range, value))
        }
        return edits
    }

    /// The column with new cells, in its own type.
    private static func column(_ labels: Column, with texts: [Int: String], in file: String) throws -> Column {
        func replacing<Value>(_ values: [Value], _ parse: (String) -> Value?) throws -> [Value] {
            var values = values
            for (row, text) in texts {
                guard let value = parse(text) else {
                    throw DatasetError(
                        "bad_label", file,
                        "column '\(labels.name)' cannot hold the label '\(text)'; give it its old name in the project")
                }
                values[row] = value
            }
            return values
        }
        let storage: Column.Storage =
            switch labels.storage {
            case .int64(let values): .int64(try replacing(values) { Int64($0) })
            case .float64(let values): .float64(try replacing(values) { Double($0) })
            case .bool(let values): .bool(try replacing(values) { Bool($0) })
            case .utf8(let cells), .binary(let cells):
                .utf8(UTF8Column((0..<cells.count).lazy.map { texts[$0] ?? cells.string($0) }))
            }
        return Column(name: labels.name, storage: storage, validity: labels.validity)
    }
}
