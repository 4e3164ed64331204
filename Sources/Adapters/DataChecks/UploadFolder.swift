import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import LabelWorker
import QuorumCore

/// The current folder, which holds the uploads of a data check. No path of a settings file leads out of it.
///
/// Tables that have been given a split lie side by side under their names. Otherwise all files have their own paths.
struct UploadFolder {
    /// The name of a description that the user has written, and of the one that they can download.
    static let descriptionName = "quorum.yaml"

    /// The innermost folder that holds all data.
    let data: String
    /// The path of the settings file, if there is one.
    let settingsPath: String?
    private let chosen: DataCheck.Settings
    /// The path that each table has on its user's machine.
    private let paths: [String: String]

    /// - Parameter scratch: A path for a new folder, which becomes the current one if files need their own paths.
    /// - Precondition: The current folder is the check's `files/`.
    init(_ run: DataCheck.Run, scratch: String) throws {
        chosen = run.settings
        let paths = Dictionary(run.files.map { ($0.name, $0.path ?? $0.name) }) { first, _ in first }
        self.paths = paths
        guard chosen.files == nil else {
            (data, settingsPath) = (".", chosen.settingsFile)
            return
        }
        let others = "../" + DataCheck.otherFilesFolder
        let sources =
            run.files.map { ($0.name, paths[$0.name]!) }
            + (FilePattern.isFolder(others) ? try FolderListing(others).files : []).map { ("\(others)/\($0)", $0) }
        let manager = FileManager.default
        for (source, path) in sources where !FilePattern.exists("\(scratch)/\(path)") {
            try FolderTree.makeParent(of: "\(scratch)/\(path)")
            if link(source, "\(scratch)/\(path)") != 0 {
                try manager.copyItem(atPath: source, toPath: "\(scratch)/\(path)")
            }
        }
        guard manager.changeCurrentDirectoryPath(scratch) else { throw CocoaError(.fileReadNoSuchFile) }
        settingsPath = chosen.settingsFile.flatMap { paths[$0] } ?? chosen.description.map { _ in Self.descriptionName }
        // This replaces a link, and leaves the uploaded file as it is.
        if let text = chosen.description { try AtomicFile.write(Array(text.utf8), to: settingsPath!) }
        data = Self.commonFolder(of: sources.map(\.1).filter { !DataCheck.isSettings($0) })
    }

    private static func commonFolder(of paths: [String]) -> String {
        let folders = paths.map { Array($0.split(separator: "/").dropLast()) }
        let common = folders.reduce(folders.first ?? []) { zip($0, $1).prefix { $0 == $1 }.map(\.0) }
        return common.isEmpty ? "." : common.joined(separator: "/")
    }

    /// The folder of the settings file, with a slash at its end unless it is empty.
    private var base: String { settingsPath?.lastIndex(of: "/").map { String(settingsPath![...$0]) } ?? "" }

    /// A path as the settings file must name it on its user's machine.
    func writtenPath(of path: String) -> String {
        guard chosen.files == nil else { return paths[path] ?? path }
        let path = path.trimmingPrefix("./")
        guard (path + "/").hasPrefix(base) else {
            return String(repeating: "../", count: base.count { $0 == "/" }) + path
        }
        return path.count < base.count ? "." : String(path.dropFirst(base.count))
    }

    func readSettings() throws -> SettingsFile? {
        guard let path = settingsPath else { return nil }
        guard FilePattern.size(of: path) != nil else {
            throw DatasetError("unreadable", path, "it is gone; upload it again")
        }
        guard chosen.files == nil else {
            return try SettingsFile(contentsOf: path, locate: Self.locator(besides: path))
        }
        let file = try SettingsFile(contentsOf: path) { (try? locate($0)).map { [$0] } }
        if chosen.description != nil || !file.predatesSubsets { try requireDescribedFiles(in: path) }
        return file
    }

    /// A settings file ignores `data` and `skip` if they are out of reach, which would hide a mistake in a description.
    private func requireDescribedFiles(in path: String) throws {
        let root = try YAMLField(contentsOf: path, code: "bad_settings")
        guard !root.isNull else { return }
        let mapping = try YAMLMapping(root)
        func value(_ key: String) -> YAMLField? { mapping[key].flatMap { $0.isNull ? nil : $0 } }
        _ = try DatasetDescription(reading: value) { field, _ in
            let path = try field.text()
            // A skipped file need not be there.
            if field.path.hasPrefix("skip"), DataLayout.isSafeRelativePath(path) { return [] }
            do {
                return [try locate(path)]
            } catch let error as DatasetError {
                throw field.error(error.explanation)
            }
        }
    }

    /// An uploaded settings file may know the data by another folder, so the longest ending of a path that fits counts.
    private func locate(_ path: String) throws(DatasetError) -> String {
        let own = path.hasPrefix("/") ? path : base + path
        do {
            try DatasetDescription.requireFiles(below: own)
            return own
        } catch {
            let components = chosen.settingsFile == nil ? [] : path.split(separator: "/")
            let endings = components.indices.map { data + "/" + components[$0...].joined(separator: "/") }
            let found = endings.first { (try? DatasetDescription.requireFiles(below: $0)) != nil }
            guard let found else { throw error }
            return found
        }
    }

    /// Matches only the last component of a path, against the names of the regular files here.
    private static func locator(besides settings: String) throws -> SettingsFile.Locator {
        let uploads = try FileManager.default.contentsOfDirectory(atPath: ".").sorted().filter { name in
            (try? FileManager.default.attributesOfItem(atPath: name))?[.type] as? FileAttributeType == .typeRegular
        }
        return { path in
            let last = String(path.split(separator: "/").last ?? "")
            let found = uploads.contains(last) ? [last] : uploads.filter { $0 != settings && fnmatch(last, $0, 0) == 0 }
            return found.isEmpty ? nil : found
        }
    }
}
