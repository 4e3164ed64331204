import DataMeasures
import DatasetReader
import Foundation
import LabelStore
import LabelWorker
import QuorumCore
import TableIO
import VersionMeasures

/// The tables of a data check, read from the current folder as its user chose.
struct UploadedDataset {
    let chosen: DataCheck.Settings
    let file: SettingsFile?
    let input: Dataset
    let settings: MeasureSettings
    /// Where the cleaned splits go.
    let cleanFolder: String

    init(
        _ chosen: DataCheck.Settings, accepting accepted: [AcceptedProblem] = [], cleaningInto folder: String,
        measureSettings: (SettingsFile?) throws -> MeasureSettings
    ) throws {
        let file = try chosen.settingsFile.map { try SettingsFile(uploaded: $0) }
        do {
            input = try Self.load(chosen, file, cleaningInto: folder, renamed: [:])
        } catch {
            throw file?.locating(error) ?? error
        }
        var settings = try measureSettings(file)
        settings.accept(accepted)
        // A path in an uploaded table names a file on its user's machine, so it must not be opened on this one.
        if input.hasRecordingPaths { settings.audio = nil }
        self.chosen = chosen
        self.file = file
        self.settings = settings
        cleanFolder = folder
    }

    /// - Parameter renamed: The tables that have another name here than they were uploaded with.
    static func load(
        _ chosen: DataCheck.Settings, _ file: SettingsFile?, cleaningInto folder: String, renamed: [String: String]
    ) throws -> Dataset {
        let tables = chosen.files.filter { file?.auxiliaryFiles.contains($0.name) != true }
        var splits = file?.description.listedSplits ?? []
        if splits.isEmpty, tables.count > 1 {
            splits = Split.allCases.map { split in (split.rawValue, tables.filter { $0.split == split }.map(\.name))
            }
            .filter { !$0.1.isEmpty }
        }
        splits = splits.map { ($0.0, $0.1.map { renamed[$0] ?? $0 }) }
        let table = tables.first.map { renamed[$0.name] ?? $0.name }
        return try load(splits, or: table, chosen, file, cleaningInto: folder)
    }

    /// - Parameter table: The only table, which is read if there are no splits.
    static func load(
        _ splits: [(String, [String])], or table: String?, _ chosen: DataCheck.Settings, _ file: SettingsFile?,
        cleaningInto folder: String
    ) throws -> Dataset {
        let threads = ProcessInfo.processInfo.activeProcessorCount
        func role(_ column: String?) -> ColumnRoles.Role? { column.map { ColumnRoles.Role($0) } }
        var named = ColumnRoles(
            label: role(chosen.label), text: role(chosen.text), id: role(chosen.id),
            groups: [role(chosen.group)].compactMap { $0 })
        named.ignored = chosen.ignore ?? []
        let roles = file?.roles.overridden(by: named, hasSplits: !splits.isEmpty) ?? named
        var options = file?.reading ?? ReadingOptions()
        // Cleaning makes the paths of media relative to its folder. From there, they stay as they are.
        options.audioRoot = folder
        options.opensPictureFiles = false
        let references = file?.references ?? []
        guard splits.isEmpty else {
            return try DatasetFiles.load(
                splits, roles: roles, references: references, options: options, threads: threads)
        }
        guard let table else {
            throw CommandFailure("empty", explanation: "there is no table to check; upload the data too")
        }
        return try DatasetFiles.load(
            table, roles: roles, references: references, options: options, threads: threads)
    }
}

extension SettingsFile {
    /// Reads an uploaded settings file in the current folder, which holds the uploads.
    ///
    /// An upload has lost its folder, so only the last component of a path counts. It is matched against the names of
    /// the regular files here, and so can reach nothing else, not even through a link.
    fileprivate init(uploaded name: String) throws {
        let uploads = try FileManager.default.contentsOfDirectory(atPath: ".").sorted().filter { name in
            (try? FileManager.default.attributesOfItem(atPath: name))?[.type] as? FileAttributeType == .typeRegular
        }
        guard uploads.contains(name) else { throw DatasetError("unreadable", name, "it is gone; upload it again") }
        try self.init(contentsOf: name) { path in
            let last = String(path.split(separator: "/").last ?? "")
            let found = uploads.contains(last) ? [last] : uploads.filter { $0 != name && fnmatch(last, $0, 0) == 0 }
            return found.isEmpty ? nil : found
        }
    }

    /// The files that it names for another purpose than to be checked.
    fileprivate var auxiliaryFiles: Set<String> { Set(references + [terms, lexicon, compare].compactMap(\.self)) }
}
