internal import CoreAlgorithms
internal import TableIO

/// Compares the rows of files whose names do not say how they are related.
///
/// Files that are too large or cannot be read are not compared, and so stay in doubt.
struct FileComparison {
    private static let maxBytes = 64 << 20

    private let folder: String
    private var contents: [String: HashedTable?] = [:]
    private var remainingBytes = Self.maxBytes

    init(in folder: String) { self.folder = folder }

    /// The files of one split that must not be joined with its main file, and why.
    ///
    /// The main file is the one that is named for the split alone, or whose name is part of all others, or else the
    /// largest.
    mutating func alternatives(among files: [String], isNamedSplit: Bool) -> [String: UnreadFiles.Reason] {
        let top = files.map(ClassFolders.folder).min { $0.count < $1.count } ?? ""
        guard top.isEmpty || files.allSatisfy({ $0.hasPrefix(top + "/") }) else { return [:] }
        func name(_ file: String) -> String { FileVariants.base(of: String(file.dropFirst(top.count))) }
        let candidates = files.filter { ClassFolders.folder(of: $0) == top }
        let plain =
            candidates.first(where: SplitName.isWholeName)
            ?? candidates.first { file in files.allSatisfy { name($0).contains(name(file).trimmingPrefix("/")) } }
        guard let main = plain ?? candidates.max(by: { size(of: $0) < size(of: $1) }), fits(files),
            let expected = content(of: main)
        else { return [:] }
        var reasons: [String: UnreadFiles.Reason] = [:]
        for file in files where file != main {
            guard let other = content(of: file) else { continue }
            if other.isContained(in: [expected]) {
                let isSubset = isNamedSplit && plain != nil && other.names.isSubset(of: expected.names)
                reasons[file] = isSubset ? .repeated : .otherVersion
            } else if expected.isContained(in: [other]) {
                reasons[file] = .larger
            } else if !other.canJoin(expected) {
                reasons[file] = .otherColumns
            }
        }
        return reasons
    }

    /// Whether a file holds only rows of several splits, as the table does from which they were cut.
    ///
    /// One whose rows are all in a single split does not count, since it may be a leaked test set.
    mutating func combines(_ splits: [[String]], in file: String) -> Bool {
        guard splits.count > 1, fits([file] + splits.joined()), let whole = content(of: file) else { return false }
        let parts = splits.map { $0.compactMap { content(of: $0) } }
        return whole.isContained(in: Array(parts.joined())) && !parts.contains(where: whole.isContained)
    }

    /// Whether a file has the columns of the files that are read, and rows that they lack.
    mutating func extends(_ read: [String], with file: String) -> Bool {
        guard fits([file] + read), let extra = content(of: file) else { return false }
        let known = read.compactMap { content(of: $0) }
        return known.contains { $0.names == extra.names } && !extra.isContained(in: known)
    }

    private func size(of file: String) -> Int { FilePattern.size(of: folder + "/" + file) ?? Self.maxBytes + 1 }

    private func fits(_ files: [String]) -> Bool {
        files.filter { contents[$0] == nil }.map(size).reduce(0, +) <= remainingBytes
    }

    private mutating func content(of file: String) -> HashedTable? {
        if let known = contents[file] { return known }
        remainingBytes -= size(of: file)
        let table = (try? DataFile(folder + "/" + file, options: ReadingOptions(), threads: 1)).map(HashedTable.init)
        contents[file] = .some(table)
        return table
    }
}

/// The hashes of a file's cells as text, so that they do not depend on its format.
private struct HashedTable {
    private let columns: [String: (hashes: [UInt64], bytes: Int)]
    private let rowCount: Int
    private let mayOmitColumns: Bool

    init(_ file: DataFile) {
        let hashed = file.table.columns.map { column in
            let text = column.asText()
            return (column.name, (Column(name: column.name, storage: .utf8(text)).cellHashes, text.bytes.count))
        }
        columns = Dictionary(hashed) { first, _ in first }
        rowCount = file.table.rowCount
        mayOmitColumns = file.mayOmitColumns
    }

    var names: Set<String> { Set(columns.keys) }

    func canJoin(_ other: HashedTable) -> Bool {
        mayOmitColumns ? isMostly(other.names) || other.isMostly(names) : names == other.names
    }

    /// Whether each row is in one of the tables, judged by the columns that all have.
    func isContained(in tables: [HashedTable]) -> Bool {
        let shared = tables.reduce(names) { $0.intersection($1.names) }
        guard isMostly(shared) else { return false }
        let own = Set(rows(of: shared))
        // A few distinct rows are found in any table of the same kind.
        return own.count * 2 > rowCount && own.subtracting(tables.lazy.flatMap { $0.rows(of: shared) }).isEmpty
    }

    /// Whether these columns hold at least three quarters of the text.
    private func isMostly(_ names: Set<String>) -> Bool {
        names.compactMap { columns[$0]?.bytes }.reduce(0, +) * 4 >= columns.values.reduce(0) { $0 + $1.bytes } * 3
    }

    private func rows(of names: Set<String>) -> [UInt64] {
        names.sorted().compactMap { columns[$0]?.hashes }.reduce(Array(repeating: 0, count: rowCount)) { rows, cells in
            zip(rows, cells).map { ByteHash.hash(word: $1, seed: $0) }
        }
    }
}
