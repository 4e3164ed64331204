internal import TableIO

/// Looks into the files of a folder where their names do not say how they are related.
final class RowEvidence {
    /// How the rows of one table are related to those of another.
    enum Relation {
        /// The other table has all of its rows and columns.
        case copy
        /// It has the same examples, but other cells or further columns.
        case version
        /// It has all examples of the other table, and more.
        case larger
        case overlapping, disjoint, otherColumns
        /// The tables have the same columns, but are too large to compare.
        case unknown
    }

    /// The bytes that are read whole, for one file and for all files together.
    private static let maxBytes = (file: 64 << 20, total: 128 << 20)
    /// The columns of a larger file are taken from its first rows.
    private static let maxHeadBytes = 1 << 20
    /// Tables that share more of their rows than this are no parts of one table.
    private static let maxOverlapOfParts = 0.25
    private static let minOverlapOfVersions = 0.98

    private let folder: String
    private var summaries: [[String]: RowSummary?] = [:]
    private var heads: [String: RowSummary?] = [:]
    private var remainingBytes = maxBytes.total

    init(in folder: String) { self.folder = folder }

    func size(of source: TableSource) -> Int { source.files.reduce(0) { $0 + size(of: $1) } }

    func size(of file: String) -> Int { FilePattern.size(of: folder + "/" + file) ?? 0 }

    /// The summary of all rows. Returns nil if the files cannot be read, or are too large.
    func summary(of source: TableSource) -> RowSummary? {
        if let known = summaries[source.files] { return known }
        let bytes = size(of: source)
        guard bytes <= min(Self.maxBytes.file, remainingBytes) else { return nil }
        remainingBytes -= bytes
        let summary = read(source)
        summaries[source.files] = .some(summary)
        return summary
    }

    /// The summary of at least the first rows. Returns nil if the files cannot be read.
    func head(of source: TableSource) -> RowSummary? {
        if let known = heads[source.files[0]] { return known }
        let path = folder + "/" + source.files[0]
        let head: RowSummary?
        if source.isParallel || CoNLLFile.isCoNLL(path) || FileEdit.isLines(path) {
            head = summary(of: source)
        } else if size(of: source.files[0]) <= Self.maxHeadBytes {
            let first = TableSource(files: [source.files[0]], split: nil)
            head = summary(of: first) ?? read(first)
        } else {
            head = (try? TableBatches(path).next()).map { Self.summary(of: $0, at: path) }
        }
        heads[source.files[0]] = .some(head)
        return head
    }

    private func read(_ source: TableSource) -> RowSummary? {
        let paths = source.files.map { folder + "/" + $0 }
        var options = ReadingOptions()
        options.hashesFiles = false
        for path in paths where FileEdit.isLines(path) { options.edits[path] = FileEdit() }
        let raw = try? RawDataset(
            reading: DataLayout(splits: [.init(name: DataLayout.unnamed, files: paths, origin: folder)]),
            options: options, threads: 1)
        return raw.map { Self.summary(of: $0.splits[0].table, at: paths[0]) }
    }

    private static func summary(of table: Table, at path: String) -> RowSummary {
        RowSummary(SQuADFile.flattened(table), mayOmitColumns: DataFile.mayOmitColumns(path))
    }

    /// The number of lines of a small text file.
    func lineCount(of file: String) -> Int? {
        guard size(of: file) <= Self.maxBytes.file else { return nil }
        return try? FileEdit.lines(of: folder + "/" + file, encoding: nil).rowCount
    }

    // MARK: - Comparing

    /// Whether two tables have the same columns. Tables that cannot be read are assumed to have them.
    func canJoin(_ a: TableSource, _ b: TableSource) -> Bool {
        guard let first = head(of: a), let second = head(of: b) else { return true }
        return first.canJoin(second)
    }

    /// Whether two tables can be read, and have most columns in common.
    func resemble(_ a: TableSource, _ b: TableSource) -> Bool {
        guard let first = head(of: a), let second = head(of: b) else { return false }
        return first.resembles(second)
    }

    func relation(of source: TableSource, to other: TableSource) -> Relation {
        guard let own = summary(of: source), let others = summary(of: other) else {
            guard canJoin(source, other) else { return .otherColumns }
            return recurs(source, in: other) ? .overlapping : .unknown
        }
        if let overlap = own.overlap(with: others) {
            if overlap.ofOwn == 1, own.addsNothing(to: others) { return .copy }
            if overlap.ofOwn >= Self.minOverlapOfVersions { return .version }
            if overlap.ofOther >= Self.minOverlapOfVersions { return .larger }
            if overlap.larger > Self.maxOverlapOfParts { return .overlapping }
        } else if own.addsNothing(to: others), own.rowCount == others.rowCount {
            return .copy
        }
        return own.isAligned(with: others) ? .version : own.canJoin(others) ? .disjoint : .otherColumns
    }

    /// Whether two tables hold different examples. A short last shard may still repeat many of its rows from another.
    func mayBeParts(_ a: TableSource, _ b: TableSource) -> Bool {
        guard recurs(a, in: b) else { return true }
        guard let first = summary(of: a), let overlap = summary(of: b).flatMap(first.overlap) else { return false }
        return min(overlap.ofOwn, overlap.ofOther) <= Self.maxOverlapOfParts
            && (Self.maxOverlapOfParts..<Self.minOverlapOfVersions).contains(overlap.larger)
    }

    /// Whether two tables hold largely the same examples, at any size.
    func recurs(_ source: TableSource, in other: TableSource) -> Bool {
        if let own = summary(of: source), let others = summary(of: other) {
            return own.overlap(with: others)?.larger ?? 0 > Self.maxOverlapOfParts || own.sharesCodes(with: others)
        }
        // The first rows of one table are looked for in the first file of the other.
        let path = folder + "/" + other.files[0]
        guard let own = head(of: source), let key = head(of: other).flatMap(own.keyColumns),
            let batches = try? TableBatches(path)
        else { return false }
        var missing = own.rows(of: key)
        let allowed = Double(missing.count) * (1 - Self.maxOverlapOfParts)
        while Double(missing.count) >= allowed, let batch = try? batches.next() {
            let table = SQuADFile.flattened(batch)
            missing.subtract(Self.summary(of: Table(columns: key.compactMap { table[$0] }), at: path).rows(of: key))
        }
        return Double(missing.count) < allowed
    }

    /// Whether a table is exactly several others together, as the table is from which splits were cut.
    func combines(_ parts: [TableSource], in source: TableSource) -> Bool {
        guard parts.count > 1, let whole = summary(of: source) else { return false }
        let contained = parts.compactMap(summary).filter { $0.overlap(with: whole)?.ofOwn == 1 }
        guard contained.count > 1, let key = whole.keyColumns(sharedWith: contained[0]) else { return false }
        return contained.reduce(whole.rows(of: key)) { $0.subtracting($1.rows(of: key)) }.isEmpty
    }
}
