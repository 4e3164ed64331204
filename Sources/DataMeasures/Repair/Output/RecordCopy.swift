internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Copies the records of text files byte for byte. That keeps what a table does not hold: quoting, encoding, comments,
/// absent keys and the columns that were not read.
final class RecordCopy {
    private let input: Dataset
    /// The splits with the new paths of their media.
    private let relocated: [Dataset.Split]
    private let mediaColumn: String?
    private var texts: [String: SourceText] = [:]
    /// The dialect of delimited files. It has the quoting of the files that have quoted cells.
    private(set) var dialect: DelimitedDialect?

    /// Returns nil unless all files are written so much alike that one set of options reads them.
    init?(_ input: Dataset, relocated: [Dataset.Split]) throws(TableError) {
        self.input = input
        self.relocated = relocated
        mediaColumn = input.mediaPathColumn
        for split in input.splits {
            guard !split.files.isEmpty, !split.files.contains(where: \.isEdited), !SQuADFile.wasFlattened(split.table)
            else { return nil }
            // A stray quote can change how the quoting of a smaller file is detected.
            guard !split.table.notes.contains(where: \.reportsStrayQuotes) else { return nil }
            // Folder names such as `label=cat` add columns that no file has.
            let stored = Set(split.files.flatMap { $0.records?.columns ?? [] })
            guard stored.isEmpty ? !split.files[0].path.contains("=") : stored.count >= split.columnNames.count
            else { return nil }
            for file in split.files where texts[file.path] == nil {
                guard Self.areAlike(file.records, input.splits[0].files[0].records), let text = try SourceText(file)
                else { return nil }
                texts[file.path] = text
            }
        }
        let dialects = input.splits.flatMap(\.files).compactMap { $0.records?.dialect }
        let decided = dialects.filter { $0.quoting != .undecided }
        guard Set(decided.map { $0.quoting == .lenient ? .doubled : $0.quoting }).count <= 1 else { return nil }
        dialect = decided.first ?? dialects.first
    }

    /// The number of bytes before the first record of a file with the header of split `home`.
    func headerLength(home: Int) -> Int { texts[input.splits[home].files[0].path]!.opening.count }

    /// The content of a file with these rows, or nil if one of them does not fit below the header of split `home`.
    func content(of rows: [(split: Int, row: Int)], home: Int) -> [UInt8]? {
        let model = input.splits[home].files[0]
        let frame = texts[model.path]!
        let files = input.splits.flatMap(\.files)
        let fitting = Set(files.filter { Self.haveSameColumns($0.records, model.records) }.map(\.path))
        var content = frame.opening
        for (index, (number, row)) in rows.enumerated() {
            let split = input.splits[number]
            let path = split.file(row) ?? split.files[0].path
            var record = texts[path]!.record(split.fileRow(row))
            guard fitting.contains(path) else { return nil }
            if let mediaColumn, let old = split.original(mediaColumn)?.text(row),
                let new = relocated[number].table[mediaColumn]?.text(row), old != new
            {
                guard Self.replace(old, with: new, in: &record, model.records) else { return nil }
            }
            if index > 0 { content += frame.separator }
            content += record
            content += frame.terminator
        }
        return content + frame.closing
    }

    private static func areAlike(_ a: FileRecords?, _ b: FileRecords?) -> Bool {
        guard let a, let b else { return a == nil && b == nil }
        return a.encoding == b.encoding && a.hasHeader == b.hasHeader && a.preambleLength == b.preambleLength
            && a.dialect?.separator == b.dialect?.separator && a.dialect?.quote == b.dialect?.quote
            && a.dialect?.isPadded == b.dialect?.isPadded && a.dialect?.longSeparator == b.dialect?.longSeparator
    }

    /// JSON objects name their own columns.
    private static func haveSameColumns(_ a: FileRecords?, _ b: FileRecords?) -> Bool {
        a?.syntax == .jsonLines || a?.columns == b?.columns
    }

    /// Replaces a path. Returns false unless exactly one cell spells the old one, and the new one needs no escaping.
    private static func replace(_ old: String, with new: String, in record: inout [UInt8], _ form: FileRecords?) -> Bool
    {
        let quote = form?.dialect?.quote ?? UInt8(ascii: "\"")
        func isBoundary(_ byte: UInt8) -> Bool { byte < 0x20 || byte == quote || byte == form?.dialect?.separator }
        let isUTF8 = form?.encoding ?? "utf-8" == "utf-8"
        guard new.utf8.allSatisfy({ !isBoundary($0) && $0 != UInt8(ascii: "\\") && ($0 < 0x80 || isUTF8) }) else {
            return false
        }
        // pandas escapes slashes in JSON.
        let spellings = Set([old, old.replacing("/", with: "\\/")])
        let cells = spellings.flatMap { record.ranges(of: Array($0.utf8)) }.filter { range in
            [range.lowerBound - 1, range.upperBound].filter(record.indices.contains).allSatisfy {
                isBoundary(record[$0])
            }
        }
        guard cells.count == 1 else { return false }
        record.replaceSubrange(cells[0], with: new.utf8)
        return true
    }
}
