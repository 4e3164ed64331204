internal import MapReduce
internal import TableIO

/// The types that a column has in the parts of a table. They are reconciled as `Table.joined` does.
struct MixedTypes: Mergeable {
    private var all: Set<StorageType> = []
    /// The types of the parts that have more than nulls.
    private var filled: Set<StorageType> = []
    private var rows = 0

    init(_ column: Column) {
        rows = column.count
        if rows > 0 { all = [StorageType(column)] }
        if column.hasValues { filled = all }
    }

    mutating func merge(_ other: MixedTypes) {
        all.formUnion(other.all)
        filled.formUnion(other.filled)
        rows += other.rows
    }

    /// - Parameter rowCount: The rows of the table. Parts that lack the column count as text without values.
    func joined(rowCount: Int) -> StorageType {
        let types = filled.isEmpty ? all.union(rows < rowCount ? [.utf8] : []) : filled
        if types == [.int64, .float64] { return .float64 }
        return types.count == 1 ? types.first! : .utf8
    }
}

extension Column {
    /// The column in the type that `MixedTypes` has chosen for it.
    func widened(to type: StorageType) -> Column {
        guard StorageType(self) != type else { return self }
        guard hasValues else { return type.nulls(count, name: name) }
        if type == .float64, case .int64(let values) = storage {
            return Column(name: name, storage: .float64(values.map(Double.init)), validity: validity)
        }
        return Column(name: name, storage: .utf8(asText()), validity: validity).stored(as: storedTypesAsText)
    }
}
