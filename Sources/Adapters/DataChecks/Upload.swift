import DataMeasures
import DatasetReader
import LabelStore
import LabelWorker
import QuorumCore

/// The files of a data check as its user has described them: one dataset, or several subsets.
struct Upload {
    let chosen: DataCheck.Settings
    let accepted: [AcceptedProblem]
    let folder: UploadFolder
    let file: SettingsFile?
    let selection: DatasetCollection.Selection
    /// Its paths start at the current folder.
    var collection: DatasetCollection
    /// Whether files define the splits, so that no column can.
    let hasSplits: Bool
    private let measureSettings: (SettingsFile?) throws -> MeasureSettings

    /// Changes the current folder, unless the user has given each table a split.
    ///
    /// - Parameter scratch: A path for a new folder.
    init(
        _ run: DataCheck.Run, scratch: String, measureSettings: @escaping (SettingsFile?) throws -> MeasureSettings
    ) throws {
        (chosen, accepted, self.measureSettings) = (run.settings, run.accepted, measureSettings)
        folder = try UploadFolder(run, scratch: scratch)
        file = try folder.readSettings()
        let description = try Self.description(chosen, file, in: folder)
        let subsets = chosen.subset.map { [$0] } ?? file?.chosenSubsets ?? []
        selection = DatasetCollection.Selection(
            configuration: description.folder == nil ? nil : file?.configuration, subsets: subsets,
            needsOneDataset: subsets.isEmpty && file?.predatesSubsets == true)
        hasSplits = description.namesSplits
        collection = try DatasetCollection(
            confining: description, selection: selection, besides: file?.auxiliaryFiles ?? [])
        collection.account.markAsUsed(file?.auxiliaryFiles ?? [])
    }

    private static func description(_ chosen: DataCheck.Settings, _ file: SettingsFile?, in folder: UploadFolder)
        throws -> DatasetDescription
    {
        let described = file?.description ?? DatasetDescription()
        guard let members = chosen.files else {
            return described.isEmpty ? described.replacingData(with: DatasetDescription(data: folder.data)) : described
        }
        guard !described.namesSplits else { return described }
        let tables = members.filter { file?.auxiliaryFiles.contains($0.name) != true }
        guard tables.count > 1 else {
            guard let table = tables.first else {
                throw CommandFailure("empty", explanation: "there is no table to check; upload the data too")
            }
            return DatasetDescription(data: table.name)
        }
        return DatasetDescription(
            splits: Split.allCases.map { split in (split.rawValue, tables.filter { $0.split == split }.map(\.name)) })
    }

    /// The roles that the user has chosen beside the settings file.
    var namedRoles: ColumnRoles {
        func role(_ column: String?) -> ColumnRoles.Role? { column.map { ColumnRoles.Role($0) } }
        var named = ColumnRoles(
            label: role(chosen.label), text: role(chosen.text), id: role(chosen.id),
            groups: [role(chosen.group)].compactMap { $0 })
        named.input = chosen.input ?? []
        named.target = chosen.target ?? []
        named.ignored = chosen.ignore ?? []
        return named
    }

    /// - Parameter subset: Empty for a dataset without subsets, and for the subsets together.
    func settings(ofSubset subset: String) throws -> MeasureSettings {
        var settings = try measureSettings(file?.settings(ofSubset: subset))
        for problem in accepted {
            settings.accept(problem.decision.entries, reason: problem.decision.reason, inSubset: subset)
        }
        return settings
    }
}

extension SettingsFile {
    /// The files that it names for another purpose than to be checked.
    fileprivate var auxiliaryFiles: [String] { references + [terms, lexicon, compare].compactMap(\.self) }
}
