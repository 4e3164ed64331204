package import MapReduce
internal import TableIO

/// A dataset whose rows may be spread over the tasks of a job.
///
/// Every part has all splits, with the columns and types of the outline, and holds some of their rows in order.
package struct PartitionedDataset {
    package let outline: DatasetOutline
    package let parts: Partitioned<Dataset>

    /// A dataset in memory, as the only part of a local job.
    package init(_ whole: Dataset) {
        outline = DatasetOutline(whole)
        parts = Job().parts { _ in whole }
    }

    /// Reads a dataset in a distributed job.
    ///
    /// - Parameter input: The file with this task's part, if the layout does not list it.
    package init(
        _ layout: PartLayout, input: String?, roles: ColumnRoles, options: ReadingOptions, threads: Int, job: Job
    ) throws {
        let files = job.parts { number -> (table: Int, file: DataFile, sha256: String?) in
            let (table, listed) = layout.locate(number)
            guard let path = input ?? listed else {
                throw DatasetError("usage", "part \(number)", "the plan lists no file; pass it with --input")
            }
            let (file, sha256) = try DataFile.read(path, options: options, threads: threads)
            return (table, file, sha256)
        }
        let census = try files.enumerated().reduce("census") { number, part -> [Int: Single<Census>] in
            let table = part.file.table
            let head = Array(0..<min(table.rowCount, 1000))
            return [
                number: Single(
                    Census(
                        table: part.table,
                        file: Dataset.File(path: part.file.path, sha256: part.sha256, rows: table.rowCount),
                        head: table.columns.map { PackedColumn($0.rows(head)) }))
            ]
        }.get().sorted { $0.key < $1.key }.map(\.value.value)
        let outline = try job.remember("outline") {
            let heads = layout.tables.enumerated().map { index, split in
                let parts = census.filter { $0.table == index }
                return Dataset.Split(
                    name: split.name, path: split.origin, sha256: parts.count == 1 ? parts[0].file.sha256 : nil,
                    table: .joined(parts.map { Table(columns: $0.head.map(\.column)) }), files: parts.map(\.file))
            }
            let splits = Array(heads.prefix(layout.splits.count))
            var outline = DatasetOutline(
                Dataset(
                    splits: splits, roles: roles.detected(in: splits.map(\.table)),
                    reference: layout.reference == nil ? nil : heads.last, leftOut: layout.leftOut))
            for index in splits.indices {
                outline.splits[index].rowCount = heads[index].files.reduce(0) { $0 + $1.rows }
            }
            outline.reference?.rowCount = heads.last!.files.reduce(0) { $0 + $1.rows }
            return outline
        }
        self.outline = outline
        parts = files.enumerated().map { number, part in
            var tables = Dataset(joining: [], of: outline).tables
            let earlier = census[..<number].filter { $0.table == part.table }
            let (start, rows) = (earlier.reduce(0) { $0 + $1.file.rows }, 0..<part.file.table.rowCount)
            let split = outline.tables[part.table]
            tables[part.table] = Dataset.Split(name: split.name, table: part.file.table, files: split.files)
            tables[part.table].origins = RowOrigins(
                ordinals: rows.map { start + $0 }, files: rows.map { _ in Int32(earlier.count) }, rows: Array(rows),
                inputRows: Array(rows))
            return Dataset(tables: tables, of: outline)
        }
    }

    private struct Census: Codable {
        let table: Int
        let file: Dataset.File
        let head: [PackedColumn]
    }
}
