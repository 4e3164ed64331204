internal import QuorumCore
internal import TableIO

/// The lists of a Common Voice release.
enum CommonVoice {
    private static let splitLists = ["train.tsv", "dev.tsv", "test.tsv"]
    /// Repeats the clips of the splits, and has those that are in no split.
    private static let validatedList = "validated.tsv"
    /// These name clips too, but no validated ones.
    private static let otherClipLists = ["invalidated.tsv", "other.tsv", "clip_durations.tsv"]
    private static let sentenceLists = ["reported.tsv", "validated_sentences.tsv", "unvalidated_sentences.tsv"]

    /// The names of the lists that a release has beside its splits.
    static let listsBesideSplits = Set([validatedList] + otherClipLists + sentenceLists)

    /// Returns whether a file lists other clips than the validated ones, whose list is in the same folder.
    static func isSuperseded(_ file: String, among files: Set<String>) -> Bool {
        otherClipLists.contains(MemberPath.name(of: file))
            && (splitLists + [validatedList]).contains { files.contains(MemberPath.folder(of: file) + $0) }
    }
}

extension CorpusReader {
    /// Common Voice does not quote, so that a table reader could only guess what a quote at the start of a sentence is.
    func readCommonVoice(_ member: String) throws -> Bool {
        guard TableFormat(uncompressedPath: set.path(of: member)) == .tsv,
            start(of: member).hasPrefix("client_id\tpath\t")
        else { return false }
        use(member, as: .commonVoice)
        let rows = try lines(of: member).lazy.map { line in
            line.utf8.split(separator: 0x09, omittingEmptySubsequences: false).map { Self.unquoted(Substring($0)) }
        }
        let names = rows[0]
        for (row, cells) in rows.dropFirst().enumerated() where cells != [""] {
            guard cells.count <= names.count, cells.count > names.firstIndex(of: "sentence") ?? 1 else {
                leaveOut(row: row, of: member, "it has another number of fields than the header")
                continue
            }
            add(Record(zip(names, cells.map(JSONTree.string))) { first, _ in first }, row: row, of: member)
        }
        return true
    }

    /// Some releases went through a CSV writer, which wraps a sentence with quotes in quotes and doubles its own.
    static func unquoted(_ cell: Substring) -> String {
        let inner = cell.dropFirst().dropLast()
        guard cell.first == "\"", cell.last == "\"", inner.contains("\"\""),
            !inner.replacing("\"\"", with: "").contains("\"")
        else { return String(cell) }
        return String(inner.replacing("\"\"", with: "\""))
    }
}
