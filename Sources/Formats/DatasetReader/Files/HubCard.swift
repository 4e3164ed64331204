internal import QuorumCore
internal import Yams

/// The `configs` in the front matter of a Hugging Face dataset card (README.md), which list the files of each split.
package struct HubCard {
    private struct Configuration {
        let name: String
        let isDefault: Bool
        /// `data_dir`, relative to the README.
        let folder: String?
        /// `data_files`; nil if splits are inferred from file names.
        let files: Node?
    }

    private let folder: String
    private let path: String
    private let configurations: [Configuration]

    /// Returns nil if there is no README.md with configurations.
    package init?(folder: String) throws(DatasetError) {
        path = folder + "/README.md"
        self.folder = folder
        guard FilePattern.exists(path), let header = Self.header(try TextFile.text(path)) else { return nil }
        let root: Node?
        do {
            root = try Yams.compose(yaml: header)
        } catch {
            throw DatasetError("bad_yaml", path, "the header is not YAML: \(error)")
        }
        guard let entries = root?.mapping?["configs"]?.sequence else { return nil }
        configurations = entries.compactMap { entry in
            guard let mapping = entry.mapping else { return nil }
            return Configuration(
                name: mapping["config_name"]?.string ?? "default", isDefault: mapping["default"]?.bool ?? false,
                folder: mapping["data_dir"]?.string, files: mapping["data_files"])
        }
        guard !configurations.isEmpty else { return nil }
    }

    /// The YAML front matter.
    private static func header(_ text: String) -> String? {
        let lines = TextFile.lines(of: text)
        guard lines.first == "---", let end = lines.dropFirst().firstIndex(of: "---") else { return nil }
        return lines[1..<end].joined(separator: "\n")
    }

    /// The splits in README order. `data_files` is a pattern, a list of patterns, or a list of splits with patterns.
    /// Without it, splits are inferred from the names in `data_dir`.
    package func layout(configuration name: String?) throws(DatasetError) -> DataLayout {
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

    private func entries(_ files: Node) throws(DatasetError) -> [(split: String, patterns: Node)] {
        if let entries = files.sequence, entries.first?.mapping != nil {
            var splits: [(split: String, patterns: Node)] = []
            for entry in entries {
                guard let split = entry.mapping?["split"]?.string, let patterns = entry.mapping?["path"] else {
                    throw configurationError(entry, "expected 'split' and 'path' here")
                }
                splits.append((split, patterns))
            }
            return splits
        }
        return files.mapping?.map { ($0.string ?? "", $1) } ?? [("train", files)]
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
        _ name: String, _ patterns: Node, of files: Node, in parent: String
    ) throws(DatasetError) -> DataLayout.Split {
        let patterns = patterns.sequence.map { $0.compactMap(\.string) } ?? [patterns.string].compactMap { $0 }
        guard !patterns.isEmpty else { throw configurationError(files, "split '\(name)' names no files") }
        if let outside = patterns.first(where: { !DataLayout.isSafeRelativePath($0) }) {
            throw configurationError(files, "'\(outside)' is not a file below this folder; download it")
        }
        let found = try DataLayout.filesBelow(parent, patterns)
        let origin = found.count == 1 ? found[0] : parent + "/" + patterns.joined(separator: ", ")
        return DataLayout.Split(name: name, files: found, origin: origin)
    }

    private func configurationError(_ node: Node, _ message: Message) -> DatasetError {
        DatasetError("bad_configuration", path, (node.mark.map { "line \($0.line + 1): " } ?? "") + message)
    }
}
