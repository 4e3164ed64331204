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

    /// Whether a file is exactly several of the splits together, as the table is from which they were cut.
    mutating func combines(_ splits: [[String]], in file: String) -> Bool {
        guard splits.count > 1, fits([file] + splits.joined()), let whole = content(of: file) else { return false }
        let parts = splits.map { $0.compactMap { content(of: $0) } }.filter { tables in
            !tables.isEmpty && tables.allSatisfy { $0.isContained(in: [whole]) }
        }
        return parts.count > 1 && whole.isContained(in: Array(parts.joined()))
    }

    /// Whether a file has the columns of one that is read.
    mutating func hasColumns(of read: [String], _ file: String) -> Bool {
        guard fits([file] + read), let extra = content(of: file) else { return false }
        return read.contains { content(of: $0)?.names == extra.names }
    }

    /// Whether a file that is named like a copy has other examples: some of another split, or more than a tenth new ones.
    ///
    /// - Parameter mayBeRewritten: Whether its texts need not be equal, as in a tokenised version.
    mutating func differs(_ copy: String, from originals: [String], among read: [String], mayBeRewritten: Bool) -> Bool
    {
        guard fits([copy] + read), let table = content(of: copy) else { return false }
        let expected = originals.compactMap { content(of: $0) }
        let shared = expected.reduce(table.names) { $0.intersection($1.names) }
        let text = table.mainText(among: shared)
        let compared = text.map { [$0] } ?? shared
        guard expected.count == originals.count, let own = table.distinctRows(of: compared) else { return false }
        let new = own.subtracting(expected.flatMap { $0.rows(of: compared) })
        let elsewhere = read.compactMap { content(of: $0) }.flatMap { $0.rows(of: compared) }
        guard new.isDisjoint(with: elsewhere) else { return true }
        // Another format may spell numbers and labels differently.
        return !mayBeRewritten && text != nil && new.count * 10 > own.count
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
    private let columns: [String: (hashes: [UInt64], bytes: Int, hasWords: Bool)]
    private let rowCount: Int
    private let mayOmitColumns: Bool

    init(_ file: DataFile) {
        let hashed = file.table.columns.map { column in
            let text = column.asText()
            let hashes = Column(name: column.name, storage: .utf8(text)).cellHashes
            let spaces = text.bytes.count { $0 == UInt8(ascii: " ") }
            return (
                column.name, (hashes, text.bytes.count, text.bytes.first != UInt8(ascii: "[") && spaces > hashes.count)
            )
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
        guard isMostly(shared), let own = distinctRows(of: shared) else { return false }
        return own.subtracting(tables.lazy.flatMap { $0.rows(of: shared) }).isEmpty
    }

    /// Returns nil if there are few, since those are found in any table of the same kind.
    func distinctRows(of names: Set<String>) -> Set<UInt64>? {
        let distinct = Set(rows(of: names))
        return !names.isEmpty && distinct.count * 2 > rowCount ? distinct : nil
    }

    /// The largest of the columns that have several words in a cell, and no lists.
    func mainText(among names: Set<String>) -> String? {
        columns.filter { names.contains($0.key) && $0.value.hasWords }
            .max { ($0.value.bytes, $0.key) < ($1.value.bytes, $1.key) }?.key
    }

    /// Whether these columns hold at least three quarters of the text.
    private func isMostly(_ names: Set<String>) -> Bool {
        names.compactMap { columns[$0]?.bytes }.reduce(0, +) * 4 >= columns.values.reduce(0) { $0 + $1.bytes } * 3
    }

    func rows(of names: Set<String>) -> [UInt64] {
        names.sorted().compactMap { columns[$0]?.hashes }.reduce(Array(repeating: 0, count: rowCount)) { rows, cells in
            zip(rows, cells).map { ByteHash.hash(word: $1, seed: $0) }
        }
    }
}
