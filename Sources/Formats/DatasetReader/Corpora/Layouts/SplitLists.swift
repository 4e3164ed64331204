internal import QuorumCore
internal import TableIO

/// Text files that divide images or recordings into splits by naming one on each line, as in Pascal VOC.
struct SplitLists {
    /// A file that two lists name is in both splits.
    private(set) var filesBySplit: [String: [String]] = [:]
    /// The lists themselves, and the media that none of them names.
    private(set) var unread: [String: UnreadFiles.Reason] = [:]
    private(set) var doubts: [String] = []

    /// Returns nil unless there are lists for several splits. A list counts only if at least half of its lines name one of the media.
    ///
    /// - Parameters:
    ///   - others: The files that may be lists. All paths are relative to `folder`.
    init?(of media: [String], among others: [String], in folder: String) {
        let lists = others.filter { TableFormat.isPlainText($0) && Self.split(of: $0) != nil }.sorted()
        guard lists.count > 1 else { return nil }
        var byEnding: [String: [String]] = [:]
        for file in media {
            for ending in Self.endings(of: file) { byEnding[ending, default: []].append(file) }
        }
        func named(by path: Substring) -> String? {
            Self.endings(of: String(path)).lazy.compactMap { byEnding[$0] }.first { $0.count == 1 }?.first
        }
        let remedy = "name a table of paths and labels for each split with \(option: .train) and \(option: .test)"
        var entries: [String: Set<String>] = [:]
        var labeled: [String] = []
        for list in lists {
            guard let text = try? TextFile.intact(folder + "/" + list, encoding: nil) else { continue }
            let lines = TextFile.lines(ofAnyPlatform: text).filter { !$0.allSatisfy(\.isWhitespace) }
            let files = lines.compactMap {
                named(by: $0[...]) ?? named(by: $0.prefix { !$0.isWhitespace && $0 != "," })
            }
            guard !files.isEmpty, files.count * 2 >= lines.count else { continue }
            if files.count < lines.count {
                doubts.append("only \(files.count) of the \(lines.count) files in \(list) were found; add the others")
            }
            if lines.count(where: { named(by: $0[...]) != nil }) < files.count { labeled.append(list) }
            entries[list] = Set(files)
            unread[list] = .splitList
        }
        if let list = labeled.first { doubts.append("the labels in lists such as \(list) were not read; \(remedy)") }

        // Pascal VOC has `trainval.txt` beside its two parts.
        let parts = entries.filter { SplitName.of($0.key).map { QuorumCore.Split(name: $0) != .test } ?? false }
        for list in entries.keys where SplitName.of(list) == nil { entries[list]?.subtract(parts.values.joined()) }
        let bySplit = Dictionary(grouping: lists.filter { entries[$0]?.isEmpty == false }) { Self.split(of: $0) ?? "" }
        guard bySplit.count > 1 else { return nil }
        for (split, lists) in bySplit.sorted(by: { $0.key < $1.key }) {
            let sets = Set(lists.compactMap { entries[$0] })
            filesBySplit[split] = Set(sets.joined()).sorted()
            guard sets.count > 1 else { continue }
            doubts.append(
                "lists such as \(lists[0]) and \(lists[1]) were joined as \(split); if they are alternatives, \(remedy)"
            )
        }
        for file in Set(media).subtracting(filesBySplit.values.joined()) { unread[file] = .unlisted }
    }

    private static func split(of list: String) -> String? {
        SplitName.of(list) ?? (list.lowercased().contains("trainval") ? "train" : nil)
    }

    /// The path without its extension, and then without more and more of its folders.
    private static func endings(of path: String) -> [String] {
        let components = (ClassFolders.isMedia(path) ? FileVariants.base(of: path) : path).split { "/\\".contains($0) }
        return components.indices.map { components[$0...].joined(separator: "/") }
    }
}
