internal import DatasetReader
internal import Foundation

/// Copies rows of JSON Lines files byte for byte, which keeps what a table cannot hold, such as absent keys.
enum LineCopy {
    /// Returns nil unless every file has one object on each line, as a compressed one does not.
    static func lines(_ rows: [Int], of split: Dataset.Split) throws -> Data? {
        var files: [String: [Data]] = [:]
        var copy = Data()
        for row in rows {
            guard let path = split.file(row) ?? split.path else { return nil }
            if files[path] == nil {
                let lines = try Data(contentsOf: URL(filePath: path), options: .mappedIfSafe)
                    .split(separator: UInt8(ascii: "\n")).filter { line in line.contains { $0 > 0x20 } }
                guard lines.allSatisfy(isObject) else { return nil }
                files[path] = lines
            }
            guard split.fileRow(row) < files[path]!.count else { return nil }
            copy += files[path]![split.fileRow(row)]
            copy.append(UInt8(ascii: "\n"))
        }
        return copy
    }

    private static func isObject(_ line: Data) -> Bool {
        line.first == UInt8(ascii: "{") && line.last { $0 > 0x20 } == UInt8(ascii: "}")
    }
}
