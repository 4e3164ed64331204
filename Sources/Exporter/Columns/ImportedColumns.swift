internal import QuorumCore
package import ServiceRecords
internal import TableIO

/// Collects the names and types of the columns that a version's items were imported with.
struct ImportedColumns {
    /// Without a limit, items that each have their own field names would make an export grow quadratically.
    private static let maxCount = 2000

    /// In order of first appearance.
    private var names: [String] = []
    private var types: [String: InferredType] = [:]
    private var hasItemIDs = false
    private var source: (id: SourceID, isUntyped: Bool)?

    mutating func add(_ example: Example) throws(ExportError) {
        if example.importedID != nil { hasItemIDs = true }
        let fields = example.importedFields
        if source?.id != example.source.id {
            source = (example.source.id, Source.isUntypedTable(named: example.source.filename))
        }
        for name in fields.names {
            let value = fields[name]
            let cell = source?.isUntyped == true ? value.text : nil
            let type = types[name, default: .unknown].merged(
                with: cell.map(InferredType.init(cell:)) ?? InferredType(value))
            if types.updateValue(type, forKey: name) == nil { names.append(name) }
        }
        guard names.count <= Self.maxCount else {
            throw ExportError(
                .invalidSettings, "column imported", "the items have more than \(Self.maxCount) different fields",
                remedy: "leave it out, and read the fields from the JSON in the metadata column")
        }
    }

    /// The names may repeat until `appending` resolves clashes.
    var columns: [ExportColumn] {
        let id = ExportColumn("imported_id", .string, "the ID that the item was imported with") {
            ColumnValue($0.example.importedID)
        }
        let fields = names.map { name in
            let type = types[name, default: .unknown]
            return ExportColumn(Self.columnName(name), type.columnType, "the imported column \(Markdown.code(name))") {
                type.convert($0.example.importedFields[name])
            }
        }
        return hasItemIDs ? [id] + fields : fields
    }

    /// Joins the runs of letters and digits with underscores. Readers treat dots and leading underscores specially.
    private static func columnName(_ name: String) -> String {
        let words = name.unicodeScalars.split { !$0.properties.isXIDContinue }
        let joined = words.map { String($0) }.joined(separator: "_").drop { $0 == "_" }
        return joined.isEmpty ? "column" : String(joined)
    }
}

extension Source {
    /// Whether the importer read every cell as text. In other formats, a string of digits is meant to be a string.
    package static func isUntypedTable(named filename: String) -> Bool {
        let fileExtension = TableFormat.extension(of: filename)
        return TableFormat(fileExtension: fileExtension)?.storesCellsAsText
            ?? TableFormat.textExtensions.contains(fileExtension)
    }
}

extension Example {
    /// Nil if the item had no ID, in which case the importer derived one from its content.
    fileprivate var importedID: String? {
        let prefix = "sha256-"
        return item.flatMap { $0.hasPrefix(prefix) && $0.utf8.count == prefix.count + 32 ? nil : $0 }
    }
}
