package import DatasetReader
internal import DurableFiles
internal import Foundation
internal import QuorumCore

/// A folder with one CSV file of flagged rows per check. It appears at its path only once it is complete.
package struct FlaggedRowFolder {
    private static let columns = [
        "group", "surplus", "kind", "column", "other_split", "score", "suggested_label", "path",
    ]
    private static let bufferSize = 1 << 20

    private let staged: StagedFolder
    private var roles = ColumnRoles()

    /// - Parameter path: A folder that is empty or does not exist.
    package init(_ path: String) throws(DatasetError) {
        do { staged = try StagedFolder(for: path) } catch { throw DatasetError(error) }
    }

    /// Returns the folder for the rows of one subset. Publish it before this one.
    package func folder(ofSubset name: String) throws(DatasetError) -> FlaggedRowFolder {
        try FlaggedRowFolder(staged.path + "/" + name)
    }

    /// Returns the same folder, whose lists name the recording or image that each row of the dataset has.
    package func namingFiles(of input: Dataset) -> FlaggedRowFolder {
        var folder = self
        folder.roles = input.roles
        return folder
    }

    /// Writes a check's rows in dataset order, and numbers their groups from 0.
    func write(_ rows: consuming [FlaggedRow], check: String, splits: [Dataset.Split]) throws(DatasetError) {
        rows.sort { ($0.split, $0.row) < ($1.split, $1.row) }
        var csv = RowListCSV(splits, columns: Self.columns)
        let paths = splits.map { MediaPaths($0, roles: roles) }
        var groupNumbers: [FlaggedRow.Group: Int] = [:]
        do {
            let url = URL(filePath: "\(staged.path)/\(check).csv")
            try Data().write(to: url)
            let file = try FileHandle(forWritingTo: url)
            for flagged in rows {
                if let group = flagged.group, groupNumbers[group] == nil { groupNumbers[group] = groupNumbers.count }
                csv.appendLine(split: flagged.split, row: flagged.row) { line in
                    line.append(flagged.group.flatMap { groupNumbers[$0] })
                    line.append(flagged.isSurplus.description)
                    line.append(flagged.reason.kind)
                    line.append(flagged.reason.column)
                    line.append(flagged.reason.otherSplit)
                    line.append(flagged.score?.description)
                    line.append(flagged.reason.suggestedLabel)
                    line.append(paths[flagged.split].path(of: flagged.row, column: flagged.reason.column))
                }
                if csv.bytes.count >= Self.bufferSize { try csv.flush(to: file.write(contentsOf:)) }
            }
            try csv.flush(to: file.write(contentsOf:))
            try file.close()
        } catch {
            throw DatasetError(
                "unwritable", staged.destination,
                "cannot be written (\(error.localizedDescription)); check that its disk has space",
                isDiskFull: SystemError.isDiskFull(error))
        }
    }

    package func publish() throws {
        do { try staged.publish() } catch { throw DatasetError(error) }
    }
}

extension DatasetError {
    init(_ error: FileError) {
        self.init("unwritable", error.path, "\(error.problem); \(error.remedy)", isDiskFull: error.code == .full)
    }
}
