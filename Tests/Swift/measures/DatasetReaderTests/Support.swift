import DatasetReader
import Foundation
import TableIO

/// A folder for a test's files, removed with it.
final class Folder {
    let path = FileManager.default.temporaryDirectory.appending(path: "dataset-\(UUID().uuidString)").path

    init() { try? FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true) }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    /// Writes a file, with the folders it is in, and gives its path.
    @discardableResult
    func file(_ name: String, _ content: String) -> String {
        let file = URL(filePath: path + "/" + name)
        try? FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try? Data(content.utf8).write(to: file)
        return file.path
    }

    /// One file as a data set.
    func load(
        _ content: String, name: String = "a.csv", roles: ColumnRoles = ColumnRoles(),
        options: ReadingOptions = ReadingOptions()
    ) throws -> Dataset {
        try DatasetFiles.load(file(name, content), roles: roles, options: options)
    }

    /// Two files as training and test split.
    func load(train: String, test: String, ending: String = "csv", roles: ColumnRoles = ColumnRoles()) throws -> Dataset
    {
        try DatasetFiles.load(
            [
                (split: "train", paths: [file("train." + ending, train)]),
                (split: "test", paths: [file("test." + ending, test)]),
            ], roles: roles)
    }
}

extension Dataset {
    /// The cells of a column of a split as text; nil where they are missing.
    func cells(_ column: String, split: Int = 0) -> [String?] {
        guard let column = splits[split].table[column] else { return [] }
        return (0..<column.count).map { column.text($0) }
    }

    func hasNote(_ words: String) -> Bool { notes.contains { $0.contains(words) } }
}
