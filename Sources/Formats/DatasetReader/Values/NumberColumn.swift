internal import CoreAlgorithms
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// A column of plain numbers, converted from text to integers if possible and otherwise to doubles.
struct NumberColumn {
    struct Summary: Mergeable {
        private var areNumbers: Bool
        private var hasReals: Bool
        private var isExact: Bool

        /// - Parameter numbers: nil if the cells could not be converted.
        init(_ numbers: NumberColumn?) {
            areNumbers = numbers != nil
            hasReals = numbers.map { StorageType($0.column) } == .float64
            isExact = numbers?.isExact ?? true
        }

        mutating func merge(_ other: Summary) {
            areNumbers = areNumbers && other.areNumbers
            hasReals = hasReals || other.hasReals
            isExact = isExact && other.isExact
        }

        /// The type of all parts together; nil if they cannot be converted.
        var type: StorageType? { !areNumbers || hasReals && !isExact ? nil : hasReals ? .float64 : .int64 }
    }

    /// Above this, distinct integers can round to the same double.
    private static let maxExact = Int64(1) << 53

    let column: Column
    /// Whether doubles keep all integers apart.
    private let isExact: Bool

    /// Returns nil if a cell is not a number or distinct values could collide. Other types than text are unchanged.
    init?(_ column: Column) {
        guard case .utf8(let text) = column.storage else {
            self.column = column
            self.isExact = true
            return
        }
        let cells = column.typed
        let numberCount = cells.count(of: .integer, .real)
        guard numberCount + cells.count(of: .null, .marker, .placeholder) == cells.count else { return nil }
        let hasReals = cells.count(of: .real) > 0
        isExact = text.withCells { text in
            cells.kinds.indices.allSatisfy { row in
                guard cells.kinds[row].isNumber, cells.reals[row].magnitude >= 0x1p53 else { return true }
                return cells.kinds[row] == .integer
                    ? cells.integer(row).magnitude <= Self.maxExact : !Self.isWhole(text[row])
            }
        }
        guard isExact || !hasReals else { return nil }
        let validity = numberCount == cells.count ? [] : cells.kinds.map(\.isNumber)
        let storage: Column.Storage =
            if hasReals {
                .float64(validity.isEmpty ? cells.reals : cells.reals.map { $0.isNaN ? 0 : $0 })
            } else {
                .int64(.tabulating(cells.count) { cells.kinds[$0].isNumber ? cells.integer($0) : 0 })
            }
        self.column = Column(name: column.name, storage: storage, validity: validity)
    }

    private static func isWhole(_ cell: UnsafeRawBufferPointer) -> Bool { cell.allSatisfy { $0.isASCIIDigit } }
}
