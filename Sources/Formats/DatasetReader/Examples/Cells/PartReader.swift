internal import CoreAlgorithms
internal import Foundation
internal import QuorumCore
internal import TableIO

/// Reads the parts that come from one column. Each cell is parsed once, however many parts it has.
struct PartReader: Sendable {
    private static let sampledRows = 64

    private let source: UTF8Column
    private let isBinary: Bool
    private let split: Dataset.Split
    private let parts: [ExamplePart]
    /// The other cell that a part is compared with, by part.
    private let others: [UTF8Column?]

    init(_ column: Column, of split: Dataset.Split, parts: [ExamplePart]) {
        source = column.asText()
        isBinary = StorageType(column) == .binary
        self.split = split
        self.parts = parts
        others = parts.map { part in
            switch part.reading {
            case .sharedStart(let other), .ownEnd(let other): split.table[other]?.asText()
            default: nil
            }
        }
    }

    /// One column per part. A row without text is null.
    func columns(threads: Int) -> [Column] {
        guard source.count > 0 else { return parts.map { Column(name: $0.column, storage: .utf8(UTF8Column())) } }
        let isQuoted = parts.indices.map(isWorthQuoting)
        let blocks = (0..<source.count).blocks(threads: threads * 8, maxSize: 1024)
        var table = parallelReduce(blocks.count, threads: threads, into: GrowingTable()) { block in
            zip(parts, read(blocks[block], isQuoted: isQuoted)).map { Column(name: $0.column, storage: .utf8($1)) }
        } combine: { table, columns, block in
            let end = blocks[block].upperBound
            table.append(columns, progress: Double(source.bounds[end] + end) / Double(source.byteCount + source.count))
        }
        return zip(table.takeColumns(), isQuoted).map { column, isQuoted in
            let cells = column.asText()
            return Column(
                name: column.name, nonEmpty: isQuoted ? QuotedTexts.column(scripts: cells, source: source) : cells)
        }
    }

    /// Whether to keep a part as `QuotedTexts`, judging by a few rows.
    ///
    /// A part that is less than half of its source is copied instead. Checks read it many times, and once the data has
    /// spilled, each time would fetch the whole source from disk.
    private func isWorthQuoting(_ part: Int) -> Bool {
        guard ![.pictures, .attachments, .recordings].contains(parts[part].reading) else { return false }
        var bytes = (source: 0, text: 0, script: 0)
        source.withCells { cells in
            for row in stride(from: 0, to: source.count, by: source.count / Self.sampledRows + 1) {
                let cell = cells[scattered: row]
                let text = text(part, of: cell, row: row, chat: ChatMessages(inChatColumn: cell))
                let script = text.withUnsafeBytes { QuotedTexts.script(of: $0, quoting: cell) }
                bytes = (bytes.source + cell.count, bytes.text + text.count, bytes.script + script.count)
            }
        }
        return 2 * bytes.text > bytes.source && 2 * bytes.script < bytes.text
    }

    /// The texts of each part, or their scripts.
    private func read(_ rows: Range<Int>, isQuoted: [Bool]) -> [UTF8Column] {
        var texts = parts.map { _ in UTF8Column() }
        source.withCells { cells in
            for row in rows {
                let cell = cells[row]
                lazy var chat = ChatMessages(inChatColumn: cell)
                for part in parts.indices {
                    let text = text(part, of: cell, row: row, chat: chat)
                    texts[part].append(
                        isQuoted[part] ? text.withUnsafeBytes { QuotedTexts.script(of: $0, quoting: cell) } : text)
                }
            }
        }
        return texts
    }

    /// A cell that lacks the form of its column counts as plain text.
    private func text(
        _ part: Int, of cell: UnsafeRawBufferPointer, row: Int, chat: @autoclosure () -> ChatMessages?
    ) -> [UInt8] {
        let isReply = [.chosen, .rejected].contains(parts[part].role)
        switch parts[part].reading {
        case .cell: return Array(cell)
        case .lines: return NestedCell(cell)?.text(separator: "\n") ?? Array(cell)
        case .words: return NestedCell(cell)?.text(separator: " ") ?? Array(cell)
        case .field(let key): return NestedCell(cell)?.member(key)?.text(separator: "\n") ?? []
        case .prompts: return chat()?.prompts ?? NestedCell(cell)?.text(separator: "\n") ?? Array(cell)
        case .replies: return chat()?.replies ?? (isReply ? Array(cell) : [])
        case .system: return chat()?.system ?? []
        case .opening: return chat()?.opening ?? []
        case .sharedStart:
            let length = sharedLength(cell, part: part, row: row)
            return Array(length == 0 ? cell[...] : cell[..<length])
        case .ownEnd: return Array(cell[sharedLength(cell, part: part, row: row)...])
        case .pictures, .attachments, .recordings:
            return pictures(part, of: cell, row: row, chat: chat()).flatMap(PictureDigest.text)
        }
    }

    /// The pictures of the first part.
    func pictures(row: Int) -> [PictureSource] {
        source.withCells { cells in pictures(0, of: cells[row], row: row, chat: ChatMessages(inChatColumn: cells[row]))
        }
    }

    private func pictures(
        _ part: Int, of cell: UnsafeRawBufferPointer, row: Int, chat: @autoclosure () -> ChatMessages?
    ) -> [PictureSource] {
        if isBinary { return cell.isEmpty ? [] : [.bytes(Array(cell))] }
        if parts[part].reading == .recordings {
            let embedded =
                JSONTree(String(decoding: cell, as: UTF8.self))?.elements?.compactMap { $0["bytes"]?.text } ?? []
            if !embedded.isEmpty { return embedded.map { .bytes(Array(Data(base64Encoded: $0) ?? Data())) } }
        }
        let locations: [[UInt8]] =
            parts[part].reading == .attachments
            ? chat()?.turns.flatMap(\.attachments) ?? [] : NestedCell(cell)?.elements ?? [Array(cell)]
        return locations.filter { !$0.isEmpty }.map { PictureSource($0, row: row, of: split) }
    }

    /// The length of the prompt that two completions start with. It ends with a line or a sentence, because the
    /// completions may begin with the same words too.
    private func sharedLength(_ cell: UnsafeRawBufferPointer, part: Int, row: Int) -> Int {
        guard let other = others[part] else { return 0 }
        let shared = cell.prefix(zip(cell, other.cell(row)).prefix { $0 == $1 }.count)
        let end = shared.lastIndex { "\n.?!:".utf8.contains($0) } ?? shared.lastIndex(of: UInt8(ascii: " "))
        return end.map { $0 + 1 } ?? 0
    }
}
