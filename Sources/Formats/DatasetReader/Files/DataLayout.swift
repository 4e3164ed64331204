internal import Foundation
internal import QuorumCore

/// The files of one dataset, by split.
///
/// For a folder, the first match wins: the manifest of an export, the Hugging Face `save_to_disk` layout, the `configs`
/// in its README.md, or a `FolderProposal`.
package struct DataLayout {
    package struct Split: Equatable {
        let name: String
        /// In row order.
        package let files: [String]
        /// The path to display: the split's file, folder or pattern.
        let origin: String
    }

    package var splits: [Split]
    /// The speech corpora among the dataset's folders, which have been read already.
    var corpora: [RawDataset] = []
    /// The name of the subset; empty if the data has no subsets.
    package internal(set) var subset = ""
    /// Subsets are versions of the same examples if they differ in this part of their names.
    package internal(set) var variant = ""
    /// The files that were not chosen, and the questions about those that were.
    var account = ReadingAccount()
    /// Sentences for the report, without a final period.
    package var notes: [String] = []
    /// What the description does to the table of each file.
    var edits: [String: FileEdit] = [:]
    /// Whether a single split may hold votes or be divided by a column. Files that the user assigns to a split are not.
    var mayDivide = true
    /// The names of the splits, if the user has listed them in an order.
    var order: [String] = []
    /// Why the files of a subset cannot be listed. Reading the subset throws this.
    var failure: DatasetError?

    /// The default split name.
    package static let unnamed = "data"
    /// Reserved for the change log that is written next to a cleaned dataset.
    private static let reservedName = "changes"

    package var files: [String] { splits.flatMap(\.files) }

    /// Puts the splits of the corpora, followed by the other splits, into the order in which the user has listed them.
    func ordered<Element>(_ all: [Element], by name: (Element) -> String) -> [Element] {
        guard !corpora.isEmpty, all.allSatisfy({ order.contains(name($0)) }) else { return all }
        return all.sorted { order.firstIndex(of: name($0))! < order.firstIndex(of: name($1))! }
    }

    /// Finds the files of a file, pattern or folder as those of one dataset.
    ///
    /// - Parameters:
    ///   - configuration: a configuration in the README; nil for the only or default one.
    ///   - skipped: the canonical paths of files to leave out.
    /// - Throws: if no data is found, or a split name is duplicated or not a valid file name.
    package static func find(_ path: String, configuration: String?, skipping skipped: Set<String> = [])
        throws(DatasetError) -> DataLayout
    {
        var description = DatasetDescription(data: path)
        description.skipped = skipped.sorted()
        let selection = DatasetCollection.Selection(configuration: configuration, needsOneDataset: true)
        return try DatasetCollection(description, selection: selection).onlyLayout()
    }

    /// Expands the files, patterns and folders of one split, removing duplicates.
    package static func files(_ paths: [String]) throws(DatasetError) -> [String] {
        guard !paths.isEmpty else { return [] }
        return try DatasetCollection(DatasetDescription(splits: [(unnamed, paths)]), selection: .init()).onlyLayout()
            .files
    }

    /// The files of a folder that may be read. None of them is opened to choose among them.
    static func candidateFiles(in folder: String, configuration: String?) throws(DatasetError) -> [String] {
        if let declared = try declared(in: folder, selection: .init(configuration: configuration)) {
            return declared.layouts.flatMap(\.files)
        }
        let contents = try FolderContents(folder)
        return (contents.hasExampleFiles ? contents.data : contents.candidates).map { folder + "/" + $0 }
    }

    /// Expands the paths that a README.md lists for a split, relative to `folder`. A subfolder includes all of its
    /// data.
    package static func filesBelow(_ folder: String, _ paths: [String]) throws(DatasetError) -> [String] {
        var found: [String] = []
        for path in paths {
            let fullPath = folder + "/" + path
            found +=
                FilePattern.isFolder(fullPath)
                ? try FolderContents(fullPath).dataOfOneSplit(in: fullPath).map { fullPath + "/" + $0 }
                : try files(matching: fullPath)
        }
        return sources(found)
    }

    func checkSplitNames(in folder: String) throws(DatasetError) {
        var names: Set<String> = []
        for split in splits {
            try Self.checkName(split.name, folder)
            guard names.insert(split.name).inserted else {
                throw DatasetError(
                    "bad_split", folder, "split '\(split.name)' is named twice; name its files in one place")
            }
        }
    }

    package static func checkName(_ split: String, _ path: String) throws(DatasetError) {
        guard SplitName.isFileName(split), split != reservedName else {
            throw DatasetError(
                "bad_split", path,
                "a split cannot be called '\(split)'; use letters, digits, '_', '-' and '.', and not '\(reservedName)'")
        }
    }

    /// Cleaning and the lists of flagged rows make a folder of each subset's name.
    static func checkSubsetName(_ name: String) throws(DatasetError) {
        guard isSafeRelativePath(name),
            !name.utf8.split(separator: UInt8(ascii: "/")).contains(where: { $0.elementsEqual(".".utf8) })
        else { throw DatasetError("bad_subset", name, "a subset cannot have this name; use one that suits a folder") }
    }

    /// Whether a path is relative, is not a URL, and cannot escape its base folder, even once its braces are expanded.
    package static func isSafeRelativePath(_ path: String) -> Bool {
        guard !path.contains("://"), let expanded = try? FilePattern.alternatives(path) else { return false }
        // Bytes, since a combining mark after a slash would hide it in a `Character`.
        let slash = UInt8(ascii: "/")
        return ([path] + expanded).map(\.utf8).allSatisfy { bytes in
            bytes.first != slash && !bytes.contains(0)
                && !bytes.split(separator: slash).contains { $0.elementsEqual("..".utf8) }
        }
    }

    /// Infers splits from the names and rows of a folder's files, even if the folder has a card.
    static func byNames(_ folder: String) throws(DatasetError) -> DataLayout {
        let proposal = try FolderProposal(folder, selection: .init(needsOneDataset: true))
        var layout = proposal.mediaLayout
        if let description = proposal.description {
            layout = try DescribedFiles(description).layouts(corpora: { _, _ in nil }, proposedFor: folder)[0]
        }
        layout.account = proposal.account
        return layout
    }

    /// Says which of several configurations or folds were not read.
    static func note(chosen: String, of names: [String], noun: String) -> String {
        let others = names.filter { $0 != chosen }
        let maxListed = 20
        return "only the \(noun) '\(chosen)' was measured; choose another with \(option: .config): "
            + others.prefix(maxListed).joined(separator: ", ")
            + (others.count > maxListed ? " and \(others.count - maxListed) more" : "")
            + "; \(option: .subset, "'*'") measures all"
    }

    /// The datasets of a folder that has a manifest or a card, and the account of its other files.
    static func declared(in folder: String, selection: DatasetCollection.Selection) throws(DatasetError) -> (
        layouts: [DataLayout], account: ReadingAccount
    )? {
        var layouts: [DataLayout]
        var reason = UnreadFiles.Reason.otherConfiguration
        if selection.configuration == nil, let export = try ExportFolder.layout(of: folder) {
            (layouts, reason) = ([export], .notData)
        } else if let saved = try SavedToDisk.splits(in: folder) {
            layouts = [DataLayout(splits: saved)]
        } else if let card = try HubCard(folder: folder) {
            layouts = try card.layouts(for: selection)
        } else {
            return nil
        }
        for index in layouts.indices where layouts[index].failure == nil {
            guard !layouts[index].splits.isEmpty else {
                throw DatasetError(
                    "empty", folder, "its metadata lists no splits; name the files with \(option: .train)")
            }
            try layouts[index].checkSplitNames(in: folder)
            layouts[index].account.unread.removeAll { !$0.reason.isData }
        }
        guard let others = otherFiles(in: folder, besides: layouts, as: reason) else {
            layouts[0].notes.append("the other files in \(folder) could not be listed")
            return (layouts, ReadingAccount())
        }
        return (layouts, ReadingAccount(unread: others))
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
    private static func otherFiles(in folder: String, besides layouts: [DataLayout], as reason: UnreadFiles.Reason)
        -> [UnreadFiles]?
    {
        guard let all = try? FolderListing(folder).files else { return nil }
        func components(_ path: String) -> [Substring] { path.split(separator: "/").filter { $0 != "." } }
        let accounted = Set(layouts.flatMap { $0.files + $0.account.leftOutPaths }.map(components))
        let others = all.filter { !accounted.contains(components(folder + "/" + $0)) }
        let reasons = FolderContents.reasons(forUnread: others, besides: [], in: folder)
        return UnreadFiles.list(reasons.mapValues { $0.mayHoldExamples ? reason : $0 }, in: folder)
    }

    /// The data files that match a pattern, or all matches if none looks like data.
    static func files(matching pattern: String) throws(DatasetError) -> [String] {
        let found = try FilePattern.files(pattern)
        let data = found.filter { DataFile.Format(path: $0) != nil || ClassFolders.isMedia($0) }
        return data.isEmpty ? found : data
    }

    /// Removes duplicates, and removes recordings and pictures if a table or manifest is present to refer to them.
    static func sources(_ paths: [String]) -> [String] {
        let tables = paths.filter { !ClassFolders.isMedia($0) }
        var known: Set<String> = []
        return (tables.isEmpty ? paths : tables).filter {
            known.insert(URL(filePath: $0).resolvingSymlinksInPath().path).inserted
        }
    }
}
