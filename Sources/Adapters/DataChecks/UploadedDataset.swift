import DataMeasures
import DatasetReader
import Foundation
import LabelWorker
import QuorumCore
import TableIO

/// The only dataset of an upload, or one of its subsets.
struct UploadedDataset {
    let upload: Upload
    /// The settings file, as it applies to this dataset.
    let file: SettingsFile?
    let input: Dataset
    let settings: MeasureSettings
    /// Where the cleaned splits go.
    let cleanFolder: String

    var chosen: DataCheck.Settings { upload.chosen }

    /// - Parameter index: That of the subset; nil if the upload is one dataset.
    init(_ upload: Upload, subset index: Int? = nil, cleaningInto folder: String) throws {
        let name = upload.collection.subsets[index ?? 0].subset
        let file = try upload.file?.settings(ofSubset: name)
        do {
            input = try Self.load(
                upload.collection, subset: index, of: upload, file, hasSplits: upload.hasSplits, cleaningInto: folder)
        } catch {
            throw file?.locating(error) ?? error
        }
        var settings = try upload.settings(ofSubset: name)
        // A path in an uploaded table names a file on its user's machine, so it must not be opened on this one.
        if input.hasRecordingPaths { settings.audio = nil }
        self.upload = upload
        self.file = file
        self.settings = settings
        cleanFolder = folder
    }

    /// Reads other files as the uploaded ones were read.
    func load(_ collection: DatasetCollection, hasSplits: Bool) throws -> Dataset {
        try Self.load(collection, subset: nil, of: upload, file, hasSplits: hasSplits, cleaningInto: cleanFolder)
    }

    private static func load(
        _ collection: DatasetCollection, subset: Int?, of upload: Upload, _ file: SettingsFile?, hasSplits: Bool,
        cleaningInto folder: String
    ) throws -> Dataset {
        var options = file?.reading ?? ReadingOptions()
        // Cleaning makes the paths of media relative to its folder. From there, they stay as they are.
        options.audioRoot = folder
        options.opensPictureFiles = false
        return try DatasetFiles.load(
            collection, subset: subset,
            roles: file?.roles.overridden(by: upload.namedRoles, hasSplits: hasSplits) ?? upload.namedRoles,
            references: file?.references ?? [], options: options, threads: Processors.count)
    }
}

extension Dataset {
    /// Whether each row is a row of a table as it was uploaded, so that its label can be changed there.
    var isReadFromTables: Bool {
        splits.allSatisfy { split in
            !split.files.isEmpty && split.files.allSatisfy { !$0.isEdited && (try? TableFormat(path: $0.path)) != nil }
        }
    }
}
