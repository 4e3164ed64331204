internal import QuorumCore

/// A multi-byte separator: `::`, ` ||| `, or two or more spaces between aligned columns.
///
/// Each occurrence is rewritten as one separator byte padded with spaces. The fast single-byte parser can then read the
/// text, and all offsets stay the same.
struct MultibyteSeparator {
    /// The dialect of rewritten text. The ASCII unit separator does not occur in normal text.
    static let dialect = DelimitedDialect(separator: .unitSeparator, quoting: .literal, isPadded: true)

    private static let sampleLength = 1 << 14

    let name: Message
    let spelling: DelimitedDialect.LongSeparator
    private let bytes: [UInt8]
    /// Whether a space here follows a separator or starts a line.
    private var isPadding = true
    /// A possible partial separator, held back from the end of the previous chunk.
    private var rest: [UInt8] = []

    private init(_ spelling: DelimitedDialect.LongSeparator) {
        let text = spelling.rawValue
        self.spelling = spelling
        name = text == "  " ? "two spaces or more" : "'\(text.filter { $0 != " " })'"
        bytes = Array(text.utf8)
    }

    // MARK: - Detection

    /// Finds a separator that yields rows of equal length when no single byte does.
    init?(_ sample: DelimitedSample) {
        let start = sample.prefix(Self.sampleLength)
        guard ![UInt8.comma, .semicolon, .tab].contains(where: start.isSeparated) else { return nil }
        let hasPipes = start.isSeparated(by: .pipe)
        for spelling in DelimitedDialect.LongSeparator.allCases where !hasPipes || spelling == .pipes {
            var separator = MultibyteSeparator(spelling)
            let rows = separator.rewrite(start.bytes).withUnsafeBufferPointer {
                DelimitedSample(bytes: $0, isComplete: start.isComplete).rows(
                    Self.dialect, from: .init(offset: 0, line: 1))
            }
            if separator.makesTable(of: rows.cells) {
                self.init(spelling)
                return
            }
        }
        return nil
    }

    /// Whether the rows are equally long. Double spaces also occur in prose, so they need a numeric column too.
    private func makesTable(of rows: [[String]]) -> Bool {
        let counts = rows.map { ($0.lastIndex { !$0.isEmpty } ?? 0) + 1 }
        guard rows.count > 1, counts[1] > 1, counts[1...].allSatisfy({ $0 == counts[1] }) else { return false }
        guard bytes == [.space, .space] else { return counts[0] == counts[1] }
        // The header may be one cell short, because a data frame's index column is unnamed.
        guard counts[1] - counts[0] == 0 || counts[1] - counts[0] == 1 && counts[0] > 1 else { return false }
        let grid = CellGrid(rows)
        return (0..<grid.width).contains { grid.isNumeric($0, from: 1) }
    }

    // MARK: - Rewriting

    /// Rewrites a chunk. A possible partial separator at its end is held back until the next call.
    mutating func rewrite(_ chunk: some Collection<UInt8>) -> [UInt8] {
        var text = rest + chunk
        rest = []
        var position = 0
        while position < text.count {
            let byte = text[position]
            if byte == bytes[0], byte != .space || !isPadding {
                let part = text[position...].prefix(bytes.count)
                if part.elementsEqual(bytes) {
                    text.replaceSubrange(
                        part.indices, with: [.unitSeparator] + repeatElement(.space, count: part.count - 1))
                    position += part.count
                    isPadding = true
                    continue
                }
                if bytes.starts(with: part) {
                    rest = Array(part)
                    text.removeLast(part.count)
                    return text
                }
            }
            if byte != .space { isPadding = byte.endsLine }
            position += 1
        }
        return text
    }

    /// Returns any bytes still held back at the end of the input.
    mutating func finish() -> [UInt8] {
        defer { rest = [] }
        return rest
    }
}
