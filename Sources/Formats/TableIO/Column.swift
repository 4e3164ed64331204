/// A named column; a missing cell is a null.
public struct Column: Sendable {
    public enum Storage: Sendable {
        case utf8(UTF8Column)
        case binary(UTF8Column)
        case int64([Int64])
        case float64([Double])
        case bool([Bool])
    }

    /// What a cell that is held as text was in its file.
    package enum StoredType: UInt8, Sendable {
        /// The format has no types, or the cell is a date, a decimal or the like.
        case unspecified
        case string, numberOrBoolean, nested
    }

    public let name: String
    public let storage: Storage
    /// One element per row, false for nulls. Empty if there are no nulls.
    public let validity: [Bool]
    /// The file offsets of the cells. Only set for columns in `TableOptions.locatedColumns`, and only if the file
    /// stores the text directly, which a compressed file does not.
    public internal(set) var sourceOffsets: SourceOffsets?
    /// Whether the file has lists or objects in this column. Their cells hold them as JSON.
    package private(set) var isNested = false
    /// One element per row of a text column from JSON, Parquet or Arrow. Empty if all are unspecified.
    package private(set) var storedTypes: [StoredType] = []
    /// Only set if the file has one, with few values.
    package internal(set) var dictionary: CellDictionary?
    package private(set) var typedCache = TypedCellCache()

    public init(name: String, storage: Storage, validity: [Bool] = []) {
        precondition(validity.isEmpty || validity.count == storage.count, "validity and storage differ in length")
        self.name = name
        self.storage = storage
        self.validity = validity
    }

    @inlinable public var count: Int { storage.count }

    @inlinable
    public func isNull(_ row: Int) -> Bool { !validity.isEmpty && !validity[row] }

    package func stored(as types: [StoredType]) -> Column {
        var column = self
        column.storedTypes = isUTF8 ? types : []
        return column
    }

    /// The stored type of every cell, for when the column becomes a part of a text column.
    package var storedTypesAsText: [StoredType] {
        guard storedTypes.isEmpty else { return storedTypes }
        return Array(repeating: isUTF8 ? .unspecified : .numberOrBoolean, count: count)
    }

    /// A copy for a single use, whose typed cells are not kept for this column.
    package var transient: Column {
        var column = self
        if typedCache.stored == nil { column.typedCache = TypedCellCache() }
        return column
    }

    package func markedNested(_ isNested: Bool) -> Column {
        var column = self
        column.isNested = isNested
        return column
    }
}

extension Column.Storage {
    @inlinable public var count: Int {
        switch self {
        case .utf8(let column), .binary(let column): column.count
        case .int64(let values): values.count
        case .float64(let values): values.count
        case .bool(let values): values.count
        }
    }
}
