internal import TableIO

/// Text files that divide images or recordings into splits by naming one on each line, as in Pascal VOC.
struct SplitLists {
    /// A file that two lists name is in both splits.
    private(set) var filesBySplit: [String: [String]] = [:]
    /// The lists themselves, and the media that none of them names.
    private(set) var unread: [String: UnreadFiles.Reason] = [:]

    /// Returns nil unless there are lists for several splits. A list counts only if each line names one of the media.
    ///
    /// - Parameters:
    ///   - others: The files that may be lists. All paths are relative to `folder`.
    init?(of media: [String], among others: [String], in folder: String) {
        let lists = others.filter { TableFormat.isPlainText($0) && SplitName.of($0) != nil }
        guard lists.count > 1 else { return nil }
        var byEnding: [String: [String]] = [:]
        for file in media {
            for ending in Self.endings(of: file) { byEnding[ending, default: []].append(file) }
        }
        var listed: [String: Set<String>] = [:]
        var incomplete: Set<String> = []
        for list in lists {
            guard let split = SplitName.of(list), let text = try? TextFile.intact(folder + "/" + list, encoding: nil)
            else { continue }
            let lines = TextFile.lines(ofAnyPlatform: text).filter { !$0.allSatisfy(\.isWhitespace) }
            let files = lines.compactMap { line in
                Self.endings(of: String(line)).lazy.compactMap { byEnding[$0] }.first { $0.count == 1 }?.first
            }
            guard !files.isEmpty else { continue }
            if files.count < lines.count { incomplete.insert(split) }
            listed[split, default: []].formUnion(files)
            unread[list] = .splitList
        }
        guard listed.count > 1, incomplete.isEmpty else { return nil }
        filesBySplit = listed.mapValues { $0.sorted() }
        for file in Set(media).subtracting(listed.values.joined()) { unread[file] = .unlisted }
    }

    /// The path without its extension, and then without more and more of its folders.
    private static func endings(of path: String) -> [String] {
        let components = (ClassFolders.isMedia(path) ? FileVariants.base(of: path) : path).split { "/\\".contains($0) }
        return components.indices.map { components[$0...].joined(separator: "/") }
    }
}
