internal import Foundation
internal import TableIO

/// Hive-style partition columns, encoded in folder names such as `label=yes/part-0.parquet`.
struct Partitions {
    private let folders: [(name: String, value: String?)]

    /// Hive's marker for a null value.
    private static let missing = "__HIVE_DEFAULT_PARTITION__"

    init(_ path: String) {
        folders = path.split(separator: "/").dropLast().compactMap { folder in
            guard let equals = folder.firstIndex(of: "="), equals > folder.startIndex else { return nil }
            let value = String(folder[folder.index(after: equals)...])
            return (String(folder[..<equals]), value == Self.missing ? nil : value.removingPercentEncoding ?? value)
        }
    }

    private var names: [String] { folders.map(\.name) }

    /// The partition keys, provided that all paths have the same and no file has a column of such a name.
    static func keys(of paths: [String], isColumn: (String) -> Bool) -> [String] {
        guard paths.count > 1 else { return [] }
        let names = Partitions(paths[0]).names
        return !names.contains(where: isColumn) && paths.allSatisfy { Partitions($0).names == names } ? names : []
    }

    func columns(rowCount: Int) -> [Column] {
        folders.map { name, value in
            guard let value else { return Column(nulls: rowCount, name: name) }
            return Column(name: name, storage: .utf8(UTF8Column(repeatElement(value, count: rowCount))))
        }
    }
}
