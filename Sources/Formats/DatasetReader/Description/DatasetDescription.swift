internal import QuorumCore

/// Says which files hold which splits of which subsets.
///
/// Options, settings files and Quorum's proposal for a folder all become a description, and `DatasetCollection` turns
/// a description into files to read.
package struct DatasetDescription: Equatable, Sendable {
    /// A file, pattern or folder, and what it holds.
    struct Entry: Hashable, Sendable {
        /// Nil for the key `data`, whose files name their own splits.
        var split: String?
        var path: String
        /// The new name of each column that gets one.
        var rename: [String: String] = [:]
        var joins: [Join] = []
        /// The name or glob under `subsets` that the entry stands in.
        var subset: String?
        var line: SettingsLine?
    }

    /// A file whose columns are added to the rows of another file.
    struct Join: Codable, Hashable, Sendable {
        var path: String
        /// The columns that both files share. Without any, the files are joined line by line.
        var keys: [String] = []
        var rename: [String: String] = [:]
        /// The name or glob under `subsets` that the join stands in.
        var subset: String?
        var line: SettingsLine?
    }

    /// A key under `subsets`.
    struct Override: Equatable, Sendable {
        let subset: String
        let line: SettingsLine?
    }

    var entries: [Entry] = []
    /// These joins apply to the files of every entry.
    var joins: [Join] = []
    /// The files, patterns and folders that are left out on purpose.
    var skipped: [String] = []
    var overrides: [Override] = []
    /// Whether the subsets train one model.
    package var isTogether = false

    package init() {}

    /// Describes a file, pattern or folder with the whole dataset.
    package init(data path: String) { entries = [Entry(path: path)] }

    /// Describes the files, patterns or folders of each split.
    package init(splits: [(split: String, paths: [String])]) {
        entries = splits.flatMap { split, paths in paths.map { Entry(split: split, path: $0) } }
    }

    package var isEmpty: Bool { entries.isEmpty }

    /// The paths as they were written.
    package var paths: [String] { entries.map(\.path) }

    /// Whether some entry names its split, so that no column can.
    package var namesSplits: Bool { entries.contains { $0.split != nil } }

    /// The folder that holds all data, if the description leaves its layout to Quorum.
    package var folder: String? {
        guard entries.count == 1, entries[0].split == nil, entries[0].subset == nil,
            FilePattern.isFolder(entries[0].path)
        else { return nil }
        return FilePattern.withoutTrailingSlash(entries[0].path)
    }

    /// Whether the description needs version 2 of the settings format.
    package var needsSecondVersion: Bool {
        isTogether || !joins.isEmpty || !skipped.isEmpty || !overrides.isEmpty || hasPlaceholders
            || entries.count { $0.split == nil } > (namesSplits ? 0 : 1)
            || entries.contains { !$0.rename.isEmpty || !$0.joins.isEmpty || $0.subset != nil }
    }

    package var hasOverrides: Bool { !overrides.isEmpty }

    var hasPlaceholders: Bool { entries.contains { !PathTemplate($0.path).placeholders.isEmpty } }

    /// The paths of the entries that name their splits.
    package var listedSplits: [(split: String, paths: [String])] {
        entries.compactMap(\.split).distinct.map { split in (split, entries.filter { $0.split == split }.map(\.path)) }
    }

    /// Returns the description with other data, as when options replace the data of a settings file.
    ///
    /// The joins and skipped files go with the data that they were written for. The folder that is being described
    /// replaces nothing.
    package func replacingData(with other: DatasetDescription) -> DatasetDescription {
        if needsSecondVersion, !isEmpty, let folder = other.folder.map(ReadingAccount.canonical),
            paths.allSatisfy({ (ReadingAccount.canonical($0) + "/").hasPrefix(folder + "/") })
        {
            return self
        }
        var replaced = isEmpty ? self : other
        replaced.entries = other.entries
        replaced.isTogether = isTogether
        return replaced
    }

    package func mappingPaths(_ transform: (String) -> String) -> DatasetDescription {
        func mapped(_ joins: [Join]) -> [Join] {
            joins.map { Join(path: transform($0.path), keys: $0.keys, rename: $0.rename, subset: $0.subset) }
        }
        var description = self
        for (index, entry) in entries.enumerated() {
            description.entries[index].path = transform(entry.path)
            description.entries[index].joins = mapped(entry.joins)
        }
        description.joins = mapped(joins)
        description.skipped = skipped.map(transform)
        return description
    }

    /// Lists the files that reading may open, without opening any. Returns nil if a path is wrong.
    package func candidateFiles(configuration: String?) -> [String]? {
        try? entries.flatMap { try PathTemplate($0.path).matches().map(\.path) }.flatMap { path in
            FilePattern.isFolder(path) ? try DataLayout.candidateFiles(in: path, configuration: configuration) : [path]
        }
    }
}

/// The place of a value in a settings file, for the errors that appear only when files are read.
struct SettingsLine: Codable, Hashable, Sendable {
    private let file: String
    private let number: Int
    private let key: String

    init(_ field: YAMLField) {
        file = field.file
        number = field.line
        key = field.path
    }

    /// Returns the same error, as one about this line.
    func locating(_ error: DatasetError) -> DatasetError {
        DatasetError(error.code, file, "line \(number): \(key): \(error.path): \(error.reason)")
    }
}

extension SettingsLine? {
    func locating(_ error: DatasetError) -> DatasetError { self?.locating(error) ?? error }
}
