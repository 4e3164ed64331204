internal import TableIO

/// A change that has been decided for a whole dataset, and that every part makes to its own rows.
enum TableEdit: Codable {
    case removeEmptyRows(EmptyRows)
    case alignNames
    case addExportColumns([ExportColumns], names: Set<String>)
    /// Derives these columns in each table.
    case addNestedFields([[DatasetOutline.Field]])
    case convertValues(ValueConversions)
    /// Divides the only split.
    case divide(SplitDivision)
    case addParts(ExampleSchema)
    case joinParts(ExampleSchema)
    case withholdLabels(column: String, splits: Set<String>)
    case sortTags(column: String)
    case resolveRecordingPaths(column: String)
    case resolvePicturePaths(column: String)
    case mergeSpellings(LabelSpellings, column: String)

    var mayRewriteCells: Bool {
        switch self {
        case .convertValues, .withholdLabels, .sortTags, .resolveRecordingPaths, .resolvePicturePaths, .mergeSpellings:
            true
        case .removeEmptyRows, .alignNames, .addExportColumns, .addNestedFields, .divide, .addParts, .joinParts: false
        }
    }

    /// - Parameter tables: The splits, followed by the reference if there is one.
    func applied(to tables: [Dataset.Split], hasReference: Bool, threads: Int) -> [Dataset.Split] {
        func editingSplits(_ edit: (Dataset.Split) -> Dataset.Split) -> [Dataset.Split] {
            hasReference ? tables.dropLast().map(edit) + tables.suffix(1) : tables.map(edit)
        }
        func replacing(_ name: String, _ replacement: (Column, Dataset.Split) -> Column?) -> [Dataset.Split] {
            editingSplits { split in
                split.table[name].flatMap { replacement($0, split) }.map { split.replacing([name: $0]) } ?? split
            }
        }
        switch self {
        case .removeEmptyRows(let rows): return rows.removed(from: tables)
        case .alignNames: return zip(tables, AlignedColumns.renamed(tables.map(\.table))).map { $0.replacing($1) }
        case .addExportColumns(let exports, let names):
            return zip(tables, exports).map { $0.deriving($1.derived(names, from: $0.table)) }
        case .addNestedFields(let fields):
            return zip(tables, fields).map { split, fields in
                split.deriving(
                    fields.map { field in
                        split.table.nestedField(field.name)?.widened(to: field.type)
                            ?? field.type.nulls(split.rowCount, name: field.name)
                    })
            }
        case .convertValues(let conversions):
            return zip(tables, conversions.columns(of: tables.map(\.table))).map { $0.replacing($1) }
        case .divide(let division): return division.splits(of: tables[0]) + tables.dropFirst()
        case .addParts(let schema): return editingSplits { $0.deriving(schema.partColumns(of: $0, threads: threads)) }
        case .joinParts(let schema): return editingSplits { $0.deriving(schema.joinedColumns(of: $0.table)) }
        case .withholdLabels(let name, let splits):
            return replacing(name) { splits.contains($1.name) ? StorageType($0).nulls($0.count, name: name) : nil }
        case .sortTags(let name): return replacing(name) { column, _ in TagSets.canonical(column) }
        case .resolveRecordingPaths(let name): return replacing(name) { RecordingPaths.resolved($0, in: $1) }
        case .resolvePicturePaths(let name):
            return replacing(name) { $1.locatingInSubfolders($0, among: MediaPath.isPicture) }
        case .mergeSpellings(let spellings, let name):
            return replacing(name) { column, _ in spellings.applied(to: [column])[0] }
        }
    }
}
