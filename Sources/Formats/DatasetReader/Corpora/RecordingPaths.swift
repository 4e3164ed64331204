internal import TableIO

/// Resolves the recording paths in a manifest.
///
/// Paths are relative to the manifest's folder. If a file is not there, this tries subfolders (Common Voice's
/// `clips/`), sibling folders (`audio/` next to `meta/`), Windows separators, and suffixes of an absolute path from
/// another machine.
package struct RecordingPaths {
    /// Rewrites a path by dropping leading components and prepending a folder.
    private struct Rule {
        let dropped: Int
        let folder: String
        let isWindows: Bool

        func path(_ name: String) -> String {
            let name = isWindows ? String(name.map { $0 == "\\" ? "/" : $0 }) : name
            guard dropped > 0 else { return folder + name }
            let rest = name.split(separator: "/").dropFirst(dropped)
            return rest.isEmpty ? name : folder + rest.joined(separator: "/")
        }
    }

    /// The number of rows to try per manifest before giving up.
    private static let maxTries = 5
    /// The number of nearby folders to search.
    private static let maxFolders = 200

    private let folder: String
    private var rules: [Rule] = []
    private var failedSearches = 0

    /// - Parameter folder: The manifest's folder, with a trailing slash.
    package init(near folder: String) {
        self.folder = folder
    }

    /// The path of one recording, or nil if it is not found. What led to earlier ones is tried first.
    package mutating func path(of name: String) -> String? {
        let paths = [name.hasPrefix("/") ? name : folder + name] + rules.map { folder + $0.path(name) }
        if let path = paths.first(where: FilePattern.exists) { return path }
        guard failedSearches < Self.maxTries, let rule = Self.rule(name, folder, dropsFolders: true) else {
            failedSearches += 1
            return nil
        }
        if rules.count < Self.maxFolders { rules.append(rule) }
        return folder + rule.path(name)
    }

    /// The column with corrected paths, or nil if they are already correct or cannot be resolved.
    static func resolved(_ column: Column, in split: Dataset.Split) -> Column? {
        let nearby = resolvedByRules(column, in: split)
        return split.locatingInSubfolders(nearby ?? column, among: Recording.isRecording) ?? nearby
    }

    private static func resolvedByRules(_ column: Column, in split: Dataset.Split) -> Column? {
        guard case .utf8(let names) = column.storage else { return nil }
        // One rule per manifest folder. A stored nil means that the folder's paths stay as they are.
        var rules: [String: Rule?] = [:]
        var searches: [String: RecordingPaths] = [:]
        var paths = UTF8Column()
        var hasChanged = false
        for row in 0..<names.count {
            let name = names.string(row)
            let folder = split.manifestFolder(ofRow: row)
            if rules[folder] == nil { rules[folder] = .some(rule(names, column, from: row, split, folder)) }
            guard !column.isNull(row), !name.isEmpty, let rule = rules[folder] ?? nil else {
                paths.append(name.utf8)
                continue
            }
            var path = rule.path(name)
            // A manifest that was merged from several machines needs more than one rule.
            if !FilePattern.exists(folder + path),
                let found = searches[folder, default: RecordingPaths(near: folder)].path(of: name)
            {
                path = found == name ? name : String(found.dropFirst(folder.count))
            }
            paths.append(path.utf8)
            hasChanged = true
        }
        return hasChanged ? Column(name: column.name, storage: .utf8(paths), validity: column.validity) : nil
    }

    /// Infers a folder's rule from its first few rows. Returns nil if a path already works or no rule is found.
    private static func rule(
        _ names: UTF8Column, _ column: Column, from start: Int, _ split: Dataset.Split, _ folder: String
    ) -> Rule? {
        let rows = (start..<names.count).lazy.filter { row in
            !column.isNull(row) && !names.range(row).isEmpty && split.manifestFolder(ofRow: row) == folder
        }
        for row in rows.prefix(maxTries) {
            let name = names.string(row)
            if FilePattern.exists(name.hasPrefix("/") ? name : folder + name) { return nil }
            if let rule = rule(name, folder) { return rule }
        }
        return nil
    }

    /// Searches near `folder` for one recording, and returns the rule that leads to it.
    ///
    /// - Parameter dropsFolders: Whether a relative path may lose its first folders, as an absolute one may.
    private static func rule(_ name: String, _ folder: String, dropsFolders: Bool = false) -> Rule? {
        let isWindows = name.contains("\\")
        let parts = name.split { $0 == "/" || isWindows && $0 == "\\" }.map(String.init)
        let isAbsolute = name.hasPrefix("/") || parts.first?.hasSuffix(":") == true
        let near = [""] + subfolders(folder) + ["../"] + subfolders(folder + "../").map { "../" + $0 }
        for dropped in 0..<(isAbsolute || dropsFolders ? parts.count : 1) {
            let rest = parts.dropFirst(dropped).joined(separator: "/")
            guard !rest.isEmpty else { continue }
            if let found = near.first(where: { FilePattern.exists(folder + $0 + rest) }) {
                return Rule(dropped: dropped, folder: found, isWindows: isWindows)
            }
        }
        return nil
    }

    /// The subfolder names, each with a trailing slash.
    private static func subfolders(_ folder: String) -> [String] {
        let names = FolderListing.entries(folder.isEmpty ? "." : folder) ?? []
        return names.filter { !$0.hasPrefix(".") && FilePattern.isFolder(folder + $0) }.sorted().prefix(maxFolders)
            .map { $0 + "/" }
    }
}

extension Dataset.Split {
    /// The folder that a row's recording path starts from, with a trailing slash, or empty for the working directory.
    package func manifestFolder(ofRow row: Int) -> String {
        if let audioRoot { return audioRoot.hasSuffix("/") ? audioRoot : audioRoot + "/" }
        guard let manifest = file(row) ?? files.first?.path else { return "" }
        return manifest.lastIndex(of: "/").map { String(manifest[...$0]) } ?? ""
    }
}
