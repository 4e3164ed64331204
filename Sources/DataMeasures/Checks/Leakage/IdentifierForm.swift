internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Whether the identifiers of a split are numbers.
struct IdentifierForm: Mergeable {
    private var rows: Int
    private var areNumbers: Bool
    /// Whether they are integers, including codes such as `007`.
    private var areWhole: Bool
    private var min: Int64
    private var max: Int64

    init(_ column: Column) {
        let whole = column.wholeNumbers(readsCodes: true)
        rows = column.count
        areNumbers = column.isNumeric || column.asNumbers() != nil
        areWhole = whole != nil
        min = whole?.min() ?? .max
        max = whole?.max() ?? .min
    }

    mutating func merge(_ other: IdentifierForm) {
        rows += other.rows
        areNumbers = areNumbers && other.areNumbers
        areWhole = areWhole && other.areWhole
        min = Swift.min(min, other.min)
        max = Swift.max(max, other.max)
    }

    var areNumeric: Bool { areNumbers || areWhole }

    /// Whether they number the split's rows from 0 or 1. A tenth of the numbers may be missing, as after filtering.
    var areRowNumbers: Bool {
        guard areWhole, min == 0 || min == 1 else { return false }
        let gaps = max - min - Int64(rows - 1)
        return gaps >= 0 && gaps <= rows / 9
    }

    /// Reads some of the split's identifiers.
    ///
    /// - Precondition: `areNumeric`.
    func numbers(_ column: Column) -> [Double] {
        areNumbers ? column.asNumbers()! : column.wholeNumbers(readsCodes: true)!.map { Double($0) }
    }
}

extension PartitionedData {
    /// By split.
    func identifierForms(_ column: String) -> Deferred<[IdentifierForm]> {
        parts.reduce("identifier_forms.\(column)") { $0.splits.map { IdentifierForm($0.table[column]!) } }
    }
}
