internal import MapReduce
internal import QuorumCore
internal import TableIO

/// The table that the parts of one split would form together: its columns, its files, and the place of each part's
/// rows.
struct JoinedTable: Codable {
    /// The place of one `PartFile.Run`.
    private struct Placement: BitwiseCopyable {
        let part: Int
        let file: Int
        /// The ordinal of the file's first row.
        let fileStart: Int
        /// The rows of the file that come before the run.
        let offset: Int
        let hasRowNumbers: Bool
        /// Whether the parts have every row of the file once. Row numbers then give the order, even if parts interleave.
        let isComplete: Bool
    }

    private let name: String
    private var path: String?
    private var columns: [DatasetOutline.Field] = []
    /// Whether the folders of the files are Hive partitions, which add columns.
    private var hasPartitions = false
    private let notes: [Census.Note]
    private let separator: UInt8?
    private let hasRecordings: Bool
    private var files: [Dataset.File] = []
    /// In the order of the files.
    private var placements = Packed<Placement>()
    /// Whether the rows of some file cannot be put in their order.
    private var isReordered = false
    private(set) var rowCount = 0

    /// - Throws: if the parts differ in their columns, or have no rows.
    init(_ tally: Census.Tally, split: PartLayout.Split, of layout: PartLayout) throws(DatasetError) {
        name = split.name
        path = split.origin
        hasRecordings = tally.hasRecordings
        notes = tally.notes.sorted { $0.value < $1.value }.map(\.key)
        separator = tally.separators.count == 1 ? tally.separators.first! : nil
        let headers = tally.headers.sorted { $0.value < $1.value }.prefix(2).map {
            (columns: Set($0.key), path: layout.name(ofPart: $0.value.part))
        }
        if headers.count > 1, !split.isReference { try Dataset.Split.check(headers[1], like: headers[0]) }
        let parts = tally.parts.sorted { $0.number < $1.number }
        if split.files.isEmpty {
            try place(supplied: parts)
        } else {
            for (part, path) in zip(parts, split.files) {
                place(part.runs.map { (part.number, $0) }, in: path, sha256: part.sha256)
                files[files.count - 1].skipped = part.skipped
            }
        }
        guard rowCount > 0 else { throw DatasetError.noRows(in: path ?? name) }
        var ranks = tally.columns
        let keys = Partitions.keys(of: split.files) { ranks[$0] != nil }
        for (index, key) in keys.enumerated() {
            ranks[key] = Census.Rank(part: parts[0].number, index: tally.columns.count + index)
        }
        hasPartitions = !keys.isEmpty
        columns = ranks.sorted { $0.value < $1.value }.map { [rowCount] name, _ in
            DatasetOutline.Field(name: name, type: tally.types[name]?.joined(rowCount: rowCount) ?? .utf8)
        }
    }

    private mutating func place(supplied parts: [Census.Part]) throws(DatasetError) {
        let runs = Dictionary(grouping: parts.flatMap { part in part.runs.map { (part.number, $0) } }, by: \.1.file)
        if let unnamed = runs[nil] {
            guard runs.count == 1 else {
                throw DatasetError(
                    "malformed", name,
                    "some rows of part \(unnamed[0].0) have no '__quorum_file', but others do; "
                        + "give it for all rows or for none")
            }
            return place(unnamed, in: nil)
        }
        for file in runs.keys.compactMap({ $0 }).sorted() { place(runs[file]!, in: file) }
        if files.count == 1 { path = files[0].path }
    }

    /// Appends the rows of one file, ordered by their numbers if they have any, and otherwise by part.
    private mutating func place(_ runs: [(part: Int, run: PartFile.Run)], in path: String?, sha256: String? = nil) {
        let count = runs.reduce(0) { $0 + $1.run.count }
        let hasRowNumbers = runs.allSatisfy { $0.run.rows != nil }
        let isComplete =
            hasRowNumbers && runs.reduce(0) { $0 &+ $1.run.fingerprint } == PartFile.Run.fingerprint(ofRows: count)
        let ordered = hasRowNumbers ? runs.sorted { $0.run.rows!.lowerBound < $1.run.rows!.lowerBound } : runs
        if hasRowNumbers, !isComplete {
            let ranges = ordered.map { $0.run.rows! }
            if zip(ranges, ranges.dropFirst()).contains(where: { $0.upperBound > $1.lowerBound }) { isReordered = true }
        }
        var offset = 0
        for (part, run) in ordered {
            placements.elements.append(
                Placement(
                    part: part, file: files.count, fileStart: rowCount, offset: offset, hasRowNumbers: hasRowNumbers,
                    isComplete: isComplete))
            offset += run.count
        }
        if let path { files.append(Dataset.File(path: path, sha256: sha256, rows: count)) }
        rowCount += count
    }

    /// The split without rows.
    var shape: Dataset.Split {
        split(columns.map { $0.type.nulls(0, name: $0.name) }, origins: RowOrigins(), recordings: [])
    }

    /// The split with the rows of one part, in the columns and types of the whole.
    func split(of part: PartFile, number: Int) -> Dataset.Split {
        let count = part.table.rowCount
        let own = placements.elements.filter { $0.part == number }
        var origins = RowOrigins(inputRows: part.inputRows)
        for (run, place) in zip(part.runs, own) {
            let first = origins.rows.count
            let counted = Array(place.offset..<place.offset + run.count)
            let rows = place.hasRowNumbers ? Array(part.fileRows[first..<first + run.count]) : counted
            origins.ordinals += (place.isComplete ? rows : counted).lazy.map { place.fileStart + $0 }
            origins.files += repeatElement(Int32(place.file), count: run.count)
            origins.rows += rows
        }
        let partitions = hasPartitions ? own.flatMap { Partitions(files[$0.file].path).columns(rowCount: count) } : []
        let found = Table(columns: part.table.columns + partitions)
        return split(
            columns.map { found[$0.name]?.widened(to: $0.type) ?? $0.type.nulls(count, name: $0.name) },
            origins: origins, recordings: part.recordings ?? Array(repeating: nil, count: hasRecordings ? count : 0))
    }

    private func split(_ columns: [Column], origins: RowOrigins, recordings: [Recording?]) -> Dataset.Split {
        var notes = notes.map {
            TableNote(TableNote.Code(rawValue: $0.code)!, Message(verbatim: $0.message), doubt: $0.doubt)
        }
        if isReordered { notes.append(TableNote(.format, RowOrigins.reorderingNote)) }
        var table = Table(columns: columns, notes: notes)
        table.separator = separator
        var split = Dataset.Split(
            name: name, path: path, sha256: files.count == 1 ? files[0].sha256 : nil, table: table, files: files,
            recordings: hasRecordings ? recordings : nil)
        split.origins = origins
        return split
    }
}
