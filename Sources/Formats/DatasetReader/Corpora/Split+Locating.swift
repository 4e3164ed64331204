internal import QuorumCore
internal import TableIO

extension Dataset.Split {
    /// If one of this many paths leads to a file, a table's paths are right, and the other files are missing.
    private static let probedRows = 100
    /// Enough for `images/train/cat/1.png`. A table may lie in a folder as large as a home directory.
    private static let maxSearchDepth = 4

    /// Finds the files of a table whose paths lead nowhere, such as bare names beside class folders, as an import does.
    ///
    /// Only the subfolders of the table's folder are searched, without those of other splits.
    ///
    /// - Parameter isCandidate: Whether a file is of the kind that the column names.
    /// - Returns: The column with corrected paths, or nil if there are no corrections.
    func locatingInSubfolders(_ column: Column, among isCandidate: (String) -> Bool) -> Column? {
        guard opensPictureFiles, case .utf8(let names) = column.storage else { return nil }
        let named = (0..<names.count).filter { !column.isNull($0) && !names.range($0).isEmpty }
        var found: [Int: String] = [:]
        for (folder, rows) in Dictionary(grouping: named, by: manifestFolder) {
            let probes = rows.prefix(Self.probedRows).map(names.string)
            guard probes.contains(where: { isCandidate($0) && !$0.contains("://") }),
                !probes.contains(where: { FilePattern.exists($0.hasPrefix("/") ? $0 : folder + $0) }),
                let listing = try? FolderListing(folder + ".", maxDepth: Self.maxSearchDepth)
            else { continue }
            let files = listing.files.filter { isCandidate($0) && !isInOtherSplit($0) }
            var locator = RecordingLocator(
                in: FileSet(folder: folder + ".", files: files, readsLocalFiles: false), among: isCandidate)
            var clips = rows.map { Clip(manifest: "", row: $0, content: .named(names.string($0))) }
            var account = RecordAccount()
            locator.locate(&clips, &account)
            for clip in clips {
                if case .file(_, let member) = clip.content { found[clip.row] = member }
            }
        }
        guard !found.isEmpty else { return nil }
        let paths = UTF8Column((0..<names.count).map { found[$0] ?? names.string($0) })
        return Column(name: column.name, storage: .utf8(paths), validity: column.validity)
    }

    /// Returns whether a file is in the folder of another split. A missing `test/1.png` must not become `train/1.png`.
    private func isInOtherSplit(_ file: String) -> Bool {
        guard let own = QuorumCore.Split(name: name) else { return false }
        return MemberPath.components(of: file).dropLast().contains { folder in
            SplitWords.exactly(folder).map { QuorumCore.Split(name: $0) != own } ?? false
        }
    }
}
