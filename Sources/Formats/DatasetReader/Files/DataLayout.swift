internal import Foundation
internal import QuorumCore

/// Assigns a dataset's files to splits.
///
/// For a folder, the first match wins: the manifest of an export, the Hugging Face `save_to_disk` layout, the `configs`
/// in its README.md, or its file and folder names (`InferredLayout`).
package struct DataLayout {
    package struct Split: Equatable {
        let name: String
        /// In row order.
        package let files: [String]
        /// The path to display: the split's file, folder or pattern.
        let origin: String
    }

    package var splits: [Split]
    /// The files that were not chosen, and the doubts about those that were.
    var account = ReadingAccount()
    /// Sentences for the report, without a final period.
    package var notes: [String] = []

    /// The default split name.
    package static let unnamed = "data"
    /// Reserved for the change log that is written next to a cleaned dataset.
    private static let reservedName = "changes"

    /// - Parameters:
    ///   - path: a file, a folder, or a glob pattern.
    ///   - configuration: a configuration in the README; nil for the only or default one.
    /// - Throws: if no data is found, or a split name is duplicated or not a valid file name.
    package static func find(_ path: String, configuration: String?) throws(DatasetError) -> DataLayout {
        guard FilePattern.isFolder(path) else {
            guard configuration == nil else {
                throw DatasetError(
                    "no_configuration", path,
                    "only a dataset's folder has configurations; name that folder, or omit \(option: .config)")
            }
            return DataLayout(splits: [Split(name: unnamed, files: try files(path), origin: path)])
        }
        let folder = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
        var layout = try inFolder(folder, configuration: configuration)
        if !layout.account.unread.isEmpty {
            layout.account.readBytes = layout.splits.flatMap(\.files).compactMap(FilePattern.size).reduce(0, +)
        }
        guard !layout.splits.isEmpty else {
            throw DatasetError("empty", folder, "its metadata lists no splits; name the files with \(option: .train)")
        }
        var names: Set<String> = []
        for split in layout.splits {
            try checkName(split.name, folder)
            guard names.insert(split.name).inserted else {
                throw DatasetError(
                    "bad_split", folder, "split '\(split.name)' is named twice; name its files in one place")
            }
        }
        return layout
    }

    /// Expands the files, patterns and folders of one split, removing duplicates.
    package static func files(_ paths: [String]) throws(DatasetError) -> [String] {
        try listing(paths, as: unnamed).splits[0].files
    }

    /// One split that the user has listed. In a folder, the choice of files is still a guess.
    static func listing(_ paths: [String], as name: String) throws(DatasetError) -> DataLayout {
        var found: [String] = []
        var account = ReadingAccount()
        for path in paths {
            guard FilePattern.isFolder(path) else {
                found += try files(path)
                continue
            }
            let layout = try find(path, configuration: nil)
            let splits = layout.splits
            guard splits.count == 1 else {
                throw DatasetError(
                    "several_splits", path,
                    "it holds the splits \(splits.map(\.name).joined(separator: ", ")); name the files or the folder "
                        + "of one"
                )
            }
            found += splits[0].files
            account.unread += layout.account.unread
        }
        account.readBytes = found.compactMap(FilePattern.size).reduce(0, +)
        return DataLayout(
            splits: [Split(name: name, files: sources(found), origin: paths.joined(separator: ", "))], account: account)
    }

    /// Expands the paths that a README.md lists for a split, relative to `folder`. A subfolder includes all of its
    /// data.
    package static func filesBelow(_ folder: String, _ paths: [String]) throws(DatasetError) -> [String] {
        var found: [String] = []
        for path in paths {
            let fullPath = folder + "/" + path
            found +=
                FilePattern.isFolder(fullPath)
                ? try FolderContents(fullPath).data.map { fullPath + "/" + $0 } : try files(fullPath)
        }
        return sources(found)
    }

    package static func checkName(_ split: String, _ path: String) throws(DatasetError) {
        guard SplitName.isFileName(split), split != reservedName else {
            throw DatasetError(
                "bad_split", path,
                "a split cannot be called '\(split)'; use letters, digits, '_', '-' and '.', and not '\(reservedName)'")
        }
    }

    /// Whether a path is relative, is not a URL, and cannot escape its base folder.
    package static func isSafeRelativePath(_ path: String) -> Bool {
        !path.hasPrefix("/") && !path.contains("://") && !path.split(separator: "/").contains("..")
    }

    /// Infers splits from file and folder names.
    package static func byNames(_ folder: String, configuration: String? = nil) throws(DatasetError) -> DataLayout {
        try InferredLayout(folder, configuration: configuration).layout
    }

    /// Says which of several configurations or folds were not read.
    static func note(chosen: String, of names: [String], noun: String) -> String {
        let others = names.filter { $0 != chosen }
        let maxListed = 20
        return "only the \(noun) '\(chosen)' was measured; choose another with \(option: .config): "
            + others.prefix(maxListed).joined(separator: ", ")
            + (others.count > maxListed ? " and \(others.count - maxListed) more" : "")
    }

    private static func inFolder(_ folder: String, configuration: String?) throws(DatasetError) -> DataLayout {
        if configuration == nil, let export = try ExportFolder.layout(of: folder) {
            return export.listingOtherFiles(in: folder, as: .notData)
        }
        if let saved = try SavedToDisk.splits(in: folder) {
            return DataLayout(splits: saved).listingOtherFiles(in: folder, as: .otherConfiguration)
        }
        if let card = try HubCard(folder: folder) {
            return try card.layout(configuration: configuration).listingOtherFiles(in: folder, as: .otherConfiguration)
        }
        return try byNames(folder, configuration: configuration)
    }

    /// Whether a folder has a manifest or a card that says which files are its data.
    static func isDeclared(in folder: String) throws(DatasetError) -> Bool {
        if try ExportFolder.layout(of: folder) != nil { return true }
        if try SavedToDisk.splits(in: folder) != nil { return true }
        return try HubCard(folder: folder) != nil
    }

    /// Accounts for the files that a manifest or a card does not name.
    ///
    /// - Parameter reason: For those that look like data.
    private func listingOtherFiles(in folder: String, as reason: UnreadFiles.Reason) -> DataLayout {
        var layout = self
        guard let all = try? FolderListing(folder).files else {
            layout.notes.append("the other files in \(folder) could not be listed")
            return layout
        }
        func components(_ path: String) -> [Substring] { path.split(separator: "/").filter { $0 != "." } }
        let accounted = Set((splits.flatMap(\.files) + account.leftOutPaths).map(components))
        let others = all.filter { !accounted.contains(components(folder + "/" + $0)) }
        let reasons = FolderContents.reasons(forUnread: others, besides: [], in: folder)
        layout.account.unread =
            account.unread.filter(\.reason.isData)
            + UnreadFiles.list(reasons.mapValues { $0.mayHoldExamples ? reason : $0 }, in: folder)
        return layout
    }

    /// The data files that match a pattern, or all matches if none looks like data.
    private static func files(_ pattern: String) throws(DatasetError) -> [String] {
        let found = try FilePattern.files(pattern)
        let data = found.filter { DataFile.Format(path: $0) != nil || ClassFolders.isMedia($0) }
        return data.isEmpty ? found : data
    }

    /// Removes duplicates, and removes recordings and pictures if a table or manifest is present to refer to them.
    private static func sources(_ paths: [String]) -> [String] {
        let tables = paths.filter { !ClassFolders.isMedia($0) }
        var known: Set<String> = []
        return (tables.isEmpty ? paths : tables).filter {
            known.insert(URL(filePath: $0).resolvingSymlinksInPath().path).inserted
        }
    }
}
