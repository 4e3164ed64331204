internal import QuorumCore
internal import YAMLFiles

/// The `configs` in the front matter of a Hugging Face dataset card (README.md), which list the files of each split.
package struct HubCard {
    private struct Configuration {
        let name: String
        let isDefault: Bool
        /// `data_dir`, relative to the README.
        let folder: String?
        /// `data_files`; nil if splits are inferred from file names.
        let files: YAMLNode?

        /// The folder of the first file that is listed, without the escapes of a glob pattern.
        var folderOfFiles: String? {
            files?.elements?.first?["path"]?.text.map { path in
                ClassFolders.folder(of: path).replacing(#/\[(.)\]/#) { $0.1 }
            }
        }
    }

    /// A card also describes the columns, which takes two levels for each of theirs.
    private static let maxDepth = 64

    private let folder: String
    private let path: String
    private let configurations: [Configuration]

    /// Returns nil if there is no README.md with configurations.
    package init?(folder: String) throws(DatasetError) {
        path = folder + "/README.md"
        self.folder = folder
        guard FilePattern.exists(path), let header = Self.header(try TextFile.text(path)) else { return nil }
        let root: YAMLNode
        do {
            root = try YAMLReader.node(of: header, maxDepth: Self.maxDepth)
        } catch {
            let problem: Message = error.problem ?? "it is too large or too deeply nested; simplify it"
            throw DatasetError("bad_yaml", path, "line \(error.line): the header is not YAML: \(problem)")
        }
        guard let entries = root["configs"]?.elements else { return nil }
        configurations = entries.filter { $0.members != nil }.map { entry in
            Configuration(
                name: entry["config_name"]?.text ?? "default",
                isDefault: ["true", "yes", "on"].contains(entry["default"]?.text?.lowercased() ?? ""),
                folder: entry["data_dir"]?.text, files: entry["data_files"].flatMap { $0.isNull ? nil : $0 })
        }
        guard !configurations.isEmpty else { return nil }
    }

    /// The YAML front matter with its opening line, so that its lines have the numbers of the file.
    private static func header(_ text: String) -> String? {
        let lines = TextFile.lines(of: text)
        guard lines.first == "---", let end = lines.dropFirst().firstIndex(of: "---") else { return nil }
        return lines[..<end].joined(separator: "\n")
    }

    /// The layout of the chosen configuration, or one for each configuration if subsets are asked for.
    ///
    /// The configurations of a folder that cleaning has written are always subsets.
    func layouts(for selection: DatasetCollection.Selection) throws(DatasetError) -> [DataLayout] {
        let folders = configurations.compactMap(\.folderOfFiles).filter {
            !$0.isEmpty && FolderContents.isCleaned(folder + "/" + $0)
        }
        let isCleaned = folders.count == configurations.count
        guard selection.configuration == nil, isCleaned || !selection.subsets.isEmpty else {
            return [try layout(configuration: selection.configuration)]
        }
        return configurations.map { configuration in
            var layout = DataLayout(splits: [])
            let name = isCleaned ? configuration.folderOfFiles! : configuration.name
            do {
                try DataLayout.checkSubsetName(name)
                layout = try self.layout(of: configuration)
            } catch {
                layout.failure = error as? DatasetError
            }
            layout.subset = name
            return layout
        }.sorted { $0.subset < $1.subset }
    }

    /// The splits in README order. `data_files` is a pattern, a list of patterns, or a list of splits with patterns.
    /// Without it, splits are inferred from the names in `data_dir`.
    private func layout(configuration name: String?) throws(DatasetError) -> DataLayout {
        let chosen = try chosen(name)
        var layout = try layout(of: chosen)
        if configurations.count > 1 {
            layout.notes.append(
                DataLayout.note(chosen: chosen.name, of: configurations.map(\.name), noun: "configuration"))
        }
        return layout
    }

    private func layout(of chosen: Configuration) throws(DatasetError) -> DataLayout {
        if let inner = chosen.folder, !DataLayout.isSafeRelativePath(inner) {
            throw DatasetError("bad_configuration", path, "data_dir '\(inner)' is not a folder below this one")
        }
        let parent = chosen.folder.map { folder + "/" + $0 } ?? folder
        guard let files = chosen.files else { return try DataLayout.byNames(parent) }
        var splits: [DataLayout.Split] = []
        for (name, patterns) in try entries(files) {
            guard !splits.contains(where: { $0.name == name }) else {
                throw configurationError(files, "split '\(name)' is listed twice")
            }
            splits.append(try split(name, patterns, of: files, in: parent))
        }
        return DataLayout(splits: splits)
    }

    private func entries(_ files: YAMLNode) throws(DatasetError) -> [(split: String, patterns: YAMLNode)] {
        if let entries = files.elements, entries.first?.members != nil {
            var splits: [(split: String, patterns: YAMLNode)] = []
            for entry in entries {
                guard let split = entry["split"]?.text, let patterns = entry["path"] else {
                    throw configurationError(entry, "expected 'split' and 'path' here")
                }
                splits.append((split, patterns))
            }
            return splits
        }
        return files.members?.map { ($0.key, $0.value) } ?? [("train", files)]
    }

    private func chosen(_ name: String?) throws(DatasetError) -> Configuration {
        let names = configurations.map(\.name).joined(separator: ", ")
        if let name {
            if let chosen = configurations.first(where: { $0.name == name }) { return chosen }
            throw DatasetError("no_configuration", path, "there is no configuration '\(name)'; there are: \(names)")
        }
        return configurations.first(where: \.isDefault) ?? configurations.first { $0.name == "default" }
            ?? configurations[0]
    }

    private func split(
        _ name: String, _ patterns: YAMLNode, of files: YAMLNode, in parent: String
    ) throws(DatasetError) -> DataLayout.Split {
        let patterns = (patterns.elements ?? [patterns]).compactMap(\.text)
        guard !patterns.isEmpty else { throw configurationError(files, "split '\(name)' names no files") }
        for pattern in patterns { _ = try FilePattern.alternatives(pattern) }
        if let outside = patterns.first(where: { !DataLayout.isSafeRelativePath($0) }) {
            throw configurationError(files, "'\(outside)' is not a file below this folder; download it")
        }
        let found = try DataLayout.filesBelow(parent, patterns)
        // A brace that opens in the folder's name and closes in a pattern can lead elsewhere too.
        func ascent(_ path: String) -> (Bool, Int) {
            (path.hasPrefix("/"), path.split(separator: "/").count { $0 == ".." })
        }
        guard found.allSatisfy({ ascent($0) == ascent(folder) }) else {
            throw configurationError(files, "'\(patterns[0])' is not a file below this folder; download it")
        }
        let origin = found.count == 1 ? found[0] : parent + "/" + patterns.joined(separator: ", ")
        return DataLayout.Split(name: name, files: found, origin: origin)
    }

    private func configurationError(_ node: YAMLNode, _ message: Message) -> DatasetError {
        DatasetError("bad_configuration", path, "line \(node.line): \(message)")
    }
}
