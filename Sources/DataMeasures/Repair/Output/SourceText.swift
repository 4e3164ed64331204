internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The bytes of a text file, in its own encoding, divided into its records.
struct SourceText {
    private let bytes: [UInt8]
    private let records: [Range<Int>]
    /// What a copy has before its first record: a byte order mark, titles, comments and the header.
    private(set) var opening: [UInt8] = []
    /// What it has between records, after each, and at its end.
    private(set) var separator: [UInt8] = []
    private(set) var terminator: [UInt8] = []
    private(set) var closing: [UInt8] = []
    /// Completes the file's last line, if that has no line break.
    private var missingLineBreak: [UInt8] = []

    /// Returns nil if the file cannot be read again, or its records cannot be told apart.
    init?(_ file: Dataset.File) throws(TableError) {
        guard file.sha256 != nil, file.records?.syntax != .worksheet else { return nil }
        bytes = try TableReader.readBytes(file.path)
        guard let located = file.records else {
            guard let objects = Self.objects(inArray: bytes), objects.count == file.rows else { return nil }
            records = objects
            opening = Array("[\n".utf8)
            separator = Array(",\n".utf8)
            closing = Array("\n]\n".utf8)
            return
        }
        guard let lines = Lines(bytes, as: located) else { return nil }
        var skipped = located.lines.skipped[...]
        var ranges: [Range<Int>] = []
        for row in 0..<file.rows {
            guard let start = located.lines.line(of: row) else { return nil }
            skipped = skipped.drop { $0.lines.lowerBound < start }
            let next = row + 1 < file.rows ? located.lines.line(of: row + 1) : nil
            let end = min(next ?? .max, skipped.first?.lines.lowerBound ?? .max, lines.count + 1)
            guard start < end else { return nil }
            ranges.append(lines.starts[start - 1]..<lines.starts[end - 1])
        }
        records = ranges
        missingLineBreak = lines.isTerminated ? [] : lines.lineBreak
        opening = completed(0..<lines.starts[min(located.preambleLength, lines.count)])
        if located.syntax == .conll { terminator = lines.lineBreak }
    }

    func record(_ row: Int) -> [UInt8] { completed(records[row]) }

    private func completed(_ range: Range<Int>) -> [UInt8] {
        Array(bytes[range]) + (range.upperBound == bytes.count ? missingLineBreak : [])
    }

    /// Returns nil unless the text is a JSON array of objects.
    private static func objects(inArray bytes: [UInt8]) -> [Range<Int>]? {
        bytes.withUnsafeBufferPointer { buffer -> [Range<Int>]? in
            var cursor = JSONCursor(buffer)
            cursor.position = TableReader.byteOrderMarkLength(of: bytes)
            cursor.skipWhitespace()
            guard cursor.peek == UInt8(ascii: "[") else { return nil }
            var ranges: [Range<Int>] = []
            let parsed: Void? = try? cursor.forEachElement { (cursor) throws(JSONError) in
                let start = cursor.position
                try cursor.skipValue()
                ranges.append(start..<cursor.position)
            }
            return parsed != nil && ranges.allSatisfy { bytes[$0.lowerBound] == UInt8(ascii: "{") } ? ranges : nil
        }
    }
}

/// The lines of a file, counted as its reader has counted them.
private struct Lines {
    /// The offset of each line, followed by the length of the file.
    private(set) var starts: [Int]
    /// The file's first line break.
    private(set) var lineBreak: [UInt8]
    private(set) var isTerminated = true

    var count: Int { starts.count - 1 }

    /// A lone carriage return ends a row of a delimited file, but no line inside quotes. Returns nil if it does both.
    init?(_ bytes: [UInt8], as records: FileRecords) {
        self.init(bytes, encoding: records.encoding, endAtCarriageReturns: false)
        if case .delimited(_, let expected) = records.syntax {
            if count != expected { self = Lines(bytes, encoding: records.encoding, endAtCarriageReturns: true) }
            guard count == expected else { return nil }
        } else if records.syntax == .conll, count == 1 {
            self = Lines(bytes, encoding: records.encoding, endAtCarriageReturns: true)
        }
    }

    private init(_ bytes: [UInt8], encoding: String, endAtCarriageReturns: Bool) {
        let padding = [UInt8](
            repeating: 0, count: encoding.hasPrefix("utf-32") ? 3 : encoding.hasPrefix("utf-16") ? 1 : 0)
        func unit(_ byte: UInt8) -> [UInt8] { encoding.hasSuffix("le") ? [byte] + padding : padding + [byte] }
        let lineFeed = unit(0x0A)
        let carriageReturn = unit(0x0D)
        let width = lineFeed.count
        starts = [TableReader.byteOrderMarkLength(of: bytes)]
        lineBreak = lineFeed
        for offset in stride(from: starts[0], through: bytes.count - width, by: width) where bytes[offset] <= 0x0D {
            let rest = bytes[offset...]
            let isPair = rest.starts(with: carriageReturn) && rest.dropFirst(width).starts(with: lineFeed)
            if isPair, starts.count == 1 { lineBreak = carriageReturn + lineFeed }
            guard rest.starts(with: lineFeed) || endAtCarriageReturns && !isPair && rest.starts(with: carriageReturn)
            else { continue }
            starts.append(offset + width)
        }
        isTerminated = starts.last == bytes.count
        if !isTerminated { starts.append(bytes.count) }
    }
}
