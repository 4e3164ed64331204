internal import CoreAlgorithms

/// Concatenates tables as they are read, so that no cell is held twice. The result is that of `Table.joined`.
package struct GrowingTable: Sendable {
    private var growing: [GrowingColumn] = []
    private var indices: [String: Int] = [:]
    package private(set) var rowCount = 0

    package init() {}

    /// - Parameter progress: The share of the input that has been read with these rows.
    package mutating func append(_ columns: [Column], progress: Double) {
        for column in columns {
            if indices[column.name] == nil {
                indices[column.name] = growing.count
                growing.append(GrowingColumn(name: column.name))
            }
            // Of two columns with one name, the first counts.
            guard case let index = indices[column.name]!, growing[index].count <= rowCount else { continue }
            growing[index].pad(to: rowCount, progress: progress)
            growing[index].append(column, progress: progress)
        }
        rowCount += columns.first?.count ?? 0
    }

    package mutating func takeColumns() -> [Column] {
        defer { self = GrowingTable() }
        return growing.indices.map { index in
            growing[index].pad(to: rowCount, progress: 1)
            return growing[index].take()
        }
    }
}

/// Consecutive parts of one type form a run, which grows in place. Most columns have only one.
private struct GrowingColumn {
    private let name: String
    private(set) var count = 0
    private var isNested = false
    private var finishedRuns: [Column] = []
    private var runType: ParquetField.FieldType?
    private var runLength = 0
    private var texts = UTF8Column()
    private var integers: [Int64] = []
    private var reals: [Double] = []
    private var flags: [Bool] = []
    private var validity: [Bool] = []
    private var storedTypes: [Column.StoredType] = []

    init(name: String) { self.name = name }

    mutating func pad(to rowCount: Int, progress: Double) {
        if count < rowCount { append(Column(nulls: rowCount - count, name: name), progress: progress) }
    }

    mutating func append(_ part: Column, progress: Double) {
        guard part.count > 0 || runType == nil else { return }
        if runType != part.storage.fieldType { finishRun() }
        if !validity.isEmpty || !part.validity.isEmpty {
            validity += repeatElement(true, count: runLength - validity.count)
            validity += part.validity.isEmpty ? Array(repeating: true, count: part.count) : part.validity
        }
        if !storedTypes.isEmpty || !part.storedTypes.isEmpty {
            storedTypes += repeatElement(.unspecified, count: runLength - storedTypes.count)
            storedTypes += part.storedTypesAsText
        }
        count = count + part.count
        isNested = isNested || part.isNested
        runType = part.storage.fieldType
        runLength = runLength + part.count
        switch part.storage {
        case .utf8(let cells), .binary(let cells): texts.append(contentsOf: cells, progress: progress)
        case .int64(let cells): integers.append(contentsOf: cells, progress: progress)
        case .float64(let cells): reals.append(contentsOf: cells, progress: progress)
        case .bool(let cells): flags += cells
        }
    }

    mutating func take() -> Column {
        finishRun()
        defer { finishedRuns = [] }
        return (finishedRuns.count == 1 ? finishedRuns[0] : Column.joined(finishedRuns)).markedNested(isNested)
    }

    private mutating func finishRun() {
        guard let type = runType.take() else { return }
        let storage: Column.Storage =
            switch type {
            case .int64: .int64(integers)
            case .float64: .float64(reals)
            case .bool: .bool(flags)
            case .binary: .binary(texts)
            default: .utf8(texts)
            }
        finishedRuns.append(Column(name: name, storage: storage, validity: validity).stored(as: storedTypes))
        storedTypes = []
        runLength = 0
        texts = UTF8Column()
        integers = []
        reals = []
        flags = []
        validity = []
    }
}
