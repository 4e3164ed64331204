internal import DatasetReader
internal import Foundation
internal import MapReduce
internal import TableIO

extension Dataset {
    /// The derived column in which `locatingRecordings` keeps each path as the data gives it.
    fileprivate static let listedPathColumn = "\0listed path"

    /// A copy with absolute recording paths, stored as binary so that normalisation does not fold their case.
    ///
    /// Paths are relative to the file that lists them, so the same path in two splits can refer to different
    /// recordings.
    func locatingRecordings(from workingDirectory: String = FileManager.default.currentDirectoryPath) -> Dataset {
        guard let audio = roles.audio?.column, hasRecordingPaths else { return self }
        var located = Dataset(
            splits: splits.map { split in
                split.replacing(audio, workingDirectory) { paths in
                    Column(
                        name: audio, storage: .binary(UTF8Column(paths.map { $0 ?? "" })),
                        validity: paths.map { $0 != nil })
                }.deriving([split.listedPaths(in: audio)])
            }, votes: votes, roles: roles, reference: reference, source: source, comparisonNote: comparisonNote,
            bookkeeping: bookkeeping, leftOut: leftOut)
        located.account = account
        return located
    }

    /// The column with the paths of recordings, or else of pictures that are files.
    var mediaPathColumn: String? {
        if hasRecordingPaths { return roles.audio?.column }
        return roles.schema.input.first { part in
            part.reading == .pictures && part.hasContent
                && splits.allSatisfy { split in
                    let column = split.table[part.source]!
                    return column.isUTF8
                        && (0..<column.count).allSatisfy { column.text($0).map(MediaPath.isPicture) ?? true }
                }
        }?.source
    }

    /// A copy with the paths in `mediaPathColumn` relative to `folder`.
    func withRelativeMediaPaths(from folder: String) -> Dataset {
        guard let audio = mediaPathColumn else { return self }
        let base = URL(filePath: folder).resolvingSymlinksInPath().path.split(separator: "/")
        return Dataset(
            splits: splits.map { split in
                split.replacing(audio, FileManager.default.currentDirectoryPath) { paths in
                    let relative = paths.map { path -> String? in
                        guard let parts = path?.split(separator: "/") else { return nil }
                        let common = zip(parts, base).prefix { $0 == $1 }.count
                        let up = Array(repeating: "..", count: base.count - common)
                        return (up + parts.dropFirst(common).map(String.init)).joined(separator: "/")
                    }
                    return Column(
                        name: audio, storage: .utf8(UTF8Column(relative.map { $0 ?? "" })),
                        validity: relative.map { $0 != nil })
                }
            }, roles: roles)
    }
}

extension PartitionedData {
    /// The same data with `Dataset.locatingRecordings`. All tasks resolve paths from the same folder.
    func locatingRecordings() throws -> PartitionedData {
        guard outline.hasRecordingPaths else { return self }
        let folder = try parts.job.remember("clean.folder") { FileManager.default.currentDirectoryPath }
        let located = outline.applying { $0.locatingRecordings(from: folder) }
        let parts = parts.map { [settings] in
            MeasuredData($0.input.locatingRecordings(from: folder), of: located, settings: settings)
        }
        return PartitionedData(parts, of: located, settings: settings)
    }
}

extension MeasuredData {
    /// A hash of each row of the first split, which does not depend on where the recordings lie.
    var portableRowHashes: [UInt64] {
        let split = splits[0]
        let isLocated = split.table[Dataset.listedPathColumn] != nil
        let names = split.columnNames.map { isLocated && $0 == roles.audio?.column ? Dataset.listedPathColumn : $0 }
        return CanonicalOrder.hashes([split.table], by: names)[0]
    }
}

extension Dataset.Split {
    /// The paths as their file has them or, if the split is a folder of recordings, relative to that folder.
    fileprivate func listedPaths(in audio: String) -> Column {
        let folder = path.map { $0.hasSuffix("/") ? $0 : $0 + "/" } ?? ""
        let cells = original(audio).flatMap { $0.isUTF8 ? $0 : nil }
        let paths = (0..<rowCount).map { String((cells?.text($0) ?? "").trimmingPrefix(folder)) }
        return Column(
            name: Dataset.listedPathColumn, storage: .binary(UTF8Column(paths)), validity: paths.map { !$0.isEmpty })
    }

    /// - Parameter column: Builds the new column from each row's absolute recording path, if it has one.
    fileprivate func replacing(_ audio: String, _ workingDirectory: String, _ column: ([String?]) -> Column) -> Self {
        guard table[audio]?.isUTF8 == true else { return self }
        let paths = (0..<rowCount).map { row -> String? in
            guard case .file(let path) = recording(of: row, column: audio) else { return nil }
            return path.hasPrefix("/") ? path : workingDirectory + "/" + path
        }
        return rewriting(column(paths))
    }
}
