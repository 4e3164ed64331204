import ArgumentParser
import DataMeasures
import DatasetReader
import QuorumCore

/// Options that give separate files for each split.
struct SplitOptions: ParsableArguments {
    struct NamedSplit: ExpressibleByArgument {
        let name: String
        let path: String

        init(name: String, path: String) {
            self.name = name
            self.path = path
        }

        init?(argument: String) {
            let parts = argument.split(separator: "=", maxSplits: 1)
            guard parts.count == 2 else { return nil }
            name = String(parts[0])
            path = String(parts[1])
        }
    }

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("The training split: files, glob patterns or folders.", valueName: "files"))
    var train: [String] = []

    @Option(parsing: .upToNextOption, help: ArgumentHelp("The validation split.", valueName: "files"))
    var validation: [String] = []

    @Option(parsing: .upToNextOption, help: ArgumentHelp("The test split.", valueName: "files"))
    var test: [String] = []

    @Option(
        name: .customLong("named-split"),
        help: ArgumentHelp(
            "A split with any other name. May be repeated, also to add files to a split.", valueName: "name=files"))
    var named: [NamedSplit] = []

    @Option(
        name: .customLong("config"),
        help: ArgumentHelp(
            "The dataset configuration to use, from the folder's README.md, or the fold.", valueName: "name"))
    var configuration: String?

    @Option(
        name: .customLong("subset"),
        help: ArgumentHelp(
            "Read only the subsets with this name or glob. '*' also reads all configurations or folds as subsets. "
                + "May be repeated.", valueName: "glob"))
    var subsets: [String] = []

    /// The description that these options and an operand give; empty if they name no files.
    ///
    /// - Parameter data: A file, pattern or folder with the whole dataset.
    func description(data: String?) throws -> DatasetDescription {
        for split in named { try DataLayout.checkName(split.name, split.path) }
        return data.map(DatasetDescription.init(data:)) ?? DatasetDescription(splits: files)
    }

    /// Combines these options with a settings file. Any option that names data replaces all data that the file names.
    ///
    /// - Parameter readsSubsets: Whether the command can read several subsets in one run.
    func resolving(data: String?, settings: SettingsFile?, readsSubsets: Bool) throws -> (
        description: DatasetDescription, selection: DatasetCollection.Selection
    ) {
        let own = try description(data: data)
        let description = settings.map { own.isEmpty ? $0.description : $0.description.replacingData(with: own) } ?? own
        let chosen = subsets.isEmpty ? settings?.chosenSubsets ?? [] : subsets
        let selection = DatasetCollection.Selection(
            configuration: configuration ?? (description.folder == nil ? nil : settings?.configuration),
            subsets: chosen,
            needsOneDataset: chosen.isEmpty && (!readsSubsets || settings?.predatesSubsets == true))
        return (description, selection)
    }

    var files: [(split: String, paths: [String])] {
        var splits: [(split: String, paths: [String])] = [("train", train), ("validation", validation), ("test", test)]
        for split in named {
            if let index = splits.firstIndex(where: { $0.split == split.name }) {
                splits[index].paths.append(split.path)
            } else {
                splits.append((split.name, [split.path]))
            }
        }
        return splits.filter { !$0.paths.isEmpty }
    }

    /// For `quorum serve`, `--config` does name a YAML file.
    func validate() throws {
        guard let configuration, configuration.hasSuffix(".yaml") || configuration.hasSuffix(".yml") else { return }
        throw ValidationError(
            "\(option: .config) chooses a configuration of a Hugging Face dataset; to check data against a settings "
                + "file, measure it with \(option: .settings, ShellWord.quoted(configuration))")
    }
}
