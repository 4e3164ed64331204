extension DescribedFiles {
    /// Accounts for the files beside those that are read, so that a new file cannot go unnoticed.
    ///
    /// The search starts at the folders of the patterns, and goes as deep as the patterns do.
    func unreadFiles(of description: DatasetDescription) throws(DatasetError) -> [UnreadFiles] {
        let matched = subsets.values.joined().map(\.path)
        let read = Set(matched.map(ReadingAccount.canonical))
        let folders = Set(matched.filter(FilePattern.isFolder).map(ReadingAccount.canonical))
        let joined = Set(joinFiles.values.joined().map(ReadingAccount.canonical))
        var listed: Set<String> = []
        var unread: [UnreadFiles] = []
        let roots = description.entries.filter { !FilePattern.isFolder($0.path) }.map { PathTemplate($0.path).root }
        let depths = Dictionary(roots.map { ($0.folder, $0.depth ?? .max) }, uniquingKeysWith: max)
        for (root, depth) in depths.sorted(by: <) {
            let folder = root.isEmpty ? "." : FilePattern.withoutTrailingSlash(root)
            let files = try FolderListing(folder, maxDepth: depth).files
            let paths = Dictionary(
                uniqueKeysWithValues: files.map { ($0, ReadingAccount.canonical(folder + "/" + $0)) })
            let outputs = FolderContents.outputs(among: files, in: folder)
            let others = files.filter { file in
                listed.insert(paths[file]!).inserted && !Self.isInside(folders, paths[file]!)
            }
            let own = files.filter { read.contains(paths[$0]!) }
            var reasons = FolderContents.reasons(forUnread: others, besides: own, in: folder)
            for (file, reason) in reasons {
                reasons[file] =
                    joined.contains(paths[file]!)
                    ? .joined
                    : !reason.needsDescription
                        ? reason
                        : skipped.contains(paths[file]!) ? .skipped : outputs.contains(file) ? .notData : .undescribed
            }
            unread += UnreadFiles.list(reasons, in: folder)
        }
        return unread
    }

    private static func isInside(_ folders: Set<String>, _ path: String) -> Bool {
        !folders.isEmpty && path.indices.contains { path[$0] == "/" && folders.contains(String(path[..<$0])) }
    }
}
