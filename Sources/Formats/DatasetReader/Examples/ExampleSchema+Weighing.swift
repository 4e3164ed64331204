internal import MapReduce
internal import TableIO

extension ExampleSchema {
    /// The size of a part in all splits.
    private struct Size: Mergeable {
        var rows = 0
        var bytes = 0
        /// The rows with a picture that could not be read.
        var unread = 0
        /// The splits with a picture that could be read, and those with one that could not.
        var splitsWithContent: Set<Int> = []
        var splitsWithUnread: Set<Int> = []

        init(_ columns: [PartColumn], isPicture: Bool) {
            for part in columns {
                let text = part.column.asText()
                bytes += text.byteCount
                for row in 0..<text.count where !text.range(row).isEmpty {
                    rows += 1
                    guard isPicture else { continue }
                    if text.cell(row).starts(with: PictureDigest.unreadPrefix) {
                        unread += 1
                        splitsWithUnread.insert(part.table)
                    } else {
                        splitsWithContent.insert(part.table)
                    }
                }
            }
        }

        mutating func merge(_ other: Size) {
            rows += other.rows
            bytes += other.bytes
            unread += other.unread
            splitsWithContent.formUnion(other.splitsWithContent)
            splitsWithUnread.formUnion(other.splitsWithUnread)
        }
    }

    /// A background is at least this many times as long as the rest.
    private static let backgroundRatio = 1.5
    /// More system messages than this are documents instead of stock instructions.
    private static let maxStockMessages = 100
    /// A background with fewer values, or with more rows for each, is a setting such as the task, and ties no rows.
    private static let minPassages = 10
    private static let maxRowsPerPassage = 50

    /// Drops the parts that add nothing, and marks the backgrounds. The tables must have the columns of the parts.
    ///
    /// - Returns: A note if pictures could not be read.
    mutating func weigh(in tables: PartitionedTables) throws -> String? {
        let asked = parts.map { part in
            tables.summary("part_size", of: part.column) { Size($0, isPicture: part.role == .picture) }
        }
        let counted = joinedInput.count + target.count > 1 ? joinedInput.map(\.column) : []
        let counts = try counted.mapTogether { ($0, try tables.distinctCount($0)) }
        let distinct = Dictionary(counts) { first, _ in first }
        let sizes = Dictionary(zip(parts.map(\.column), try asked.map { try $0.get() })) { first, _ in first }
        func bytes(_ parts: [ExamplePart]) -> Double { Double(parts.reduce(0) { $0 + sizes[$1.column]!.bytes }) }
        func recurs(_ part: ExamplePart) -> Bool {
            distinct[part.column].map { $0 * 10 <= sizes[part.column]!.rows * 9 } ?? false
        }

        let main = input.first { $0.role != .system && sizes[$0.column]!.rows > 0 } ?? input[0]
        let systems = input.filter { $0.role == .system && sizes[$0.column]!.rows > 0 }
        input.removeAll { part in
            let rows = sizes[part.column]!.rows
            guard part.role == .system, rows > 0 else { return rows == 0 && part != main }
            let count = distinct[part.column] ?? 0
            let tellsRowsApart = count > Self.minPassages && recurs(main)
            return !(count > 2 && count * 2 > rows || count > Self.maxStockMessages || tellsRowsApart)
        }
        instructions = systems.filter { !input.contains($0) }
        target.removeAll { $0.role == .other && sizes[$0.column]!.rows == 0 }
        let joined = joinedInput
        for (index, part) in input.enumerated() where joined.count > 1 && joined.contains(part) {
            let isLong = bytes([part]) >= Self.backgroundRatio * bytes(joined.filter { $0 != part })
            let isPassage = part.role == .system || isLong && recurs(part)
            let count = distinct[part.column]!
            let rows = sizes[part.column]!.rows
            input[index].isBackground = isPassage || part.role == .picture
            input[index].tiesRows =
                part.isDecisive || isPassage && count >= Self.minPassages && rows <= count * Self.maxRowsPerPassage
        }
        // A chat that starts like another is a leak, unless it is about another picture or document.
        if joined.count == 1, let opening = input.firstIndex(where: { $0.role == .opening }) {
            input[opening].isDecisive = true
            input[opening].tiesRows = true
        }
        for index in target.indices { target[index].tiesRows = target[index].isDecisive }
        isInputBackground =
            !hasInputText || joined.allSatisfy(recurs) && bytes(joined) >= Self.backgroundRatio * bytes(target)

        var unread = 0
        for (index, part) in input.enumerated() where part.role == .picture {
            let size = sizes[part.column]!
            unread += size.unread
            input[index].hasContent = size.unread < size.rows
            input[index].splitsWithoutContent = size.splitsWithUnread.subtracting(size.splitsWithContent).sorted()
        }
        guard unread > 0 else { return nil }
        return "the images of \(unread) row\(unread == 1 ? "" : "s") are not files that can be read here, so they "
            + "are compared by their names and not by their bytes"
    }
}
