internal import MapReduce
internal import TableIO

/// What the first round of a job finds out about the parts. It has a few words for each part and source file.
struct Census: Mergeable {
    struct Part: Codable {
        let number: Int
        let checksum: UInt64
        let sha256: String?
        let runs: [PartFile.Run]
        let skipped: [SkippedSummary]
    }

    /// Where something first appears, such as a column in a part's header.
    struct Rank: Comparable, Mergeable {
        let part: Int
        var index = 0

        static func < (a: Rank, b: Rank) -> Bool { (a.part, a.index) < (b.part, b.index) }

        mutating func merge(_ other: Rank) { self = min(self, other) }
    }

    struct Note: Hashable, Codable {
        let code: String
        let message: String
        let doubt: TableNote.Doubt?
    }

    struct Failure: Codable {
        let part: Int
        let cause: StoredError
    }

    /// One split, or the reference.
    struct Tally: Mergeable {
        var parts: [Part]
        var columns: [String: Rank] = [:]
        var types: [String: MixedTypes] = [:]
        /// The sorted column names of the first part, and of the parts that must have the same.
        var headers: [[String]: Rank] = [:]
        var notes: [Note: Rank] = [:]
        var separators: Set<UInt8?> = []
        var hasRecordings = false

        mutating func merge(_ other: Tally) {
            parts += other.parts
            columns.merge(other.columns)
            types.merge(other.types)
            headers.merge(other.headers)
            notes.merge(other.notes)
            separators.formUnion(other.separators)
            hasRecordings = hasRecordings || other.hasRecordings
        }
    }

    /// By index into the layout's tables.
    private(set) var tables: [Int: Tally]
    /// The size of the cells in memory.
    private(set) var bytes: Int
    private(set) var hasEmptyRows: Bool
    /// The first part that cannot be read.
    private(set) var failure: Failure?

    init(_ error: DatasetError, number: Int) {
        (tables, bytes, hasEmptyRows) = ([:], 0, false)
        failure = Failure(part: number, cause: StoredError(error))
    }

    init(_ part: PartFile, number: Int, of layout: PartLayout) {
        let table = part.table
        let place = layout.locate(number)
        let skipped = SkippedSummary.all(of: table.lines.skipped)
        var tally = Tally(parts: [
            Part(number: number, checksum: part.checksum, sha256: part.sha256, runs: part.runs, skipped: skipped)
        ])
        // Engines write empty parts in any way, so these have no say in the columns.
        if place.file != nil || table.rowCount > 0 {
            for (index, column) in table.columns.enumerated().reversed() {
                tally.columns[column.name] = Rank(part: number, index: index)
                tally.types[column.name] = MixedTypes(column)
            }
            if !part.mayOmitColumns || place.file != nil && place.index == 0 {
                tally.headers[tally.columns.keys.sorted()] = Rank(part: number)
            }
            for (index, note) in table.notes.enumerated().reversed() {
                tally.notes[Note(code: note.code.rawValue, message: note.message, doubt: note.doubt)] = Rank(
                    part: number, index: index)
            }
            tally.separators = [table.separator]
            tally.hasRecordings = part.recordings != nil
        }
        tables = [place.table: tally]
        // A part may lack columns that others have, so its own number of columns says nothing.
        hasEmptyRows = (0..<table.rowCount).contains(where: table.isEmpty)
        bytes = table.columns.reduce(0) { sum, column in
            switch column.storage {
            case .utf8(let cells), .binary(let cells): sum + cells.bytes.count + 8 * cells.count
            case .int64, .float64: sum + 8 * column.count
            case .bool: sum + column.count
            }
        }
    }

    mutating func merge(_ other: Census) {
        tables.merge(other.tables)
        bytes += other.bytes
        hasEmptyRows = hasEmptyRows || other.hasEmptyRows
        failure = [failure, other.failure].compactMap(\.self).min { $0.part < $1.part }
    }
}
