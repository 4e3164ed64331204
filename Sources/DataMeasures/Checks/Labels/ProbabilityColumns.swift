internal import DatasetReader
internal import TableIO

/// A model's predicted probabilities, stored in one column per class.
struct ProbabilityColumns {
    struct Row {
        let split: Int
        let row: Int
    }

    /// The labels that occur in the data, in code order, followed by classes that only have a probability column.
    let labels: [String]
    /// The labeled rows with a valid probability for every class, in canonical order within each split.
    let rows: [Row]
    /// The number of labeled rows.
    let labeled: Int
    /// The number of labeled rows with a missing probability.
    let incomplete: Int
    /// The number of usable rows whose probabilities do not sum to 1, allowing for rounding to two decimals.
    let unnormalised: Int
    /// The probabilities, indexed by split, class and row.
    private let tables: [[[Double]]]

    /// The valid range, with a margin for floating-point error.
    private static let range = -1e-6...1 + 1e-6
    /// The number of rows used to decide whether extra columns with the prefix are classes. They are if they bring the
    /// sums closer to 1.
    private static let sumSampleSize = 1000

    /// The maximum error of one probability rounded to two decimals.
    private static let roundingError = 0.005
    /// The maximum tolerated error of a sum, regardless of the number of classes.
    private static let maxSumError = 0.1

    /// Reads the columns whose names are `prefix` followed by a label. `codes` holds the encoded labels.
    init(_ all: AllRows, prefix: String, codes: ValueCodes) throws(UnusableProbabilities) {
        let data = all.data
        let observed = (0..<Int32(codes.count)).map { codes.value($0) }
        if let problem = UnusableProbabilities(data, prefix: prefix, labels: observed) { throw problem }
        let unobserved = data.splits[0].columnNames.filter { $0.hasPrefix(prefix) }.map {
            String($0.dropFirst(prefix.count))
        }
        .filter { !observed.contains($0) }
        let tables = data.splits.map { split in observed.compactMap { split.table[prefix + $0]?.asNumbers() } }
        let extraTables = data.splits.map { split in unobserved.compactMap { split.table[prefix + $0]?.asNumbers() } }
        let usable = Self.rows(tables, codes, all)
        let hasExtraClasses =
            !unobserved.isEmpty && extraTables.allSatisfy { $0.count == unobserved.count }
            && Self.totalSumError(zip(tables, extraTables).map { $0 + $1 }, usable) < Self.totalSumError(tables, usable)
        labels = observed + (hasExtraClasses ? unobserved : [])
        let used = hasExtraClasses ? zip(tables, extraTables).map { $0 + $1 } : tables
        let rows = hasExtraClasses ? Self.rows(used, codes, all) : usable
        self.tables = used
        self.rows = rows
        labeled = codes.codes.reduce(0) { $0 + $1.count { $0 >= 0 } }
        incomplete = codes.codes.indices.reduce(0) { sum, split in
            sum
                + codes.codes[split].indices.count { row in
                    codes.codes[split][row] >= 0 && used[split].contains { $0[row].isNaN }
                }
        }
        let tolerance = min(Self.maxSumError, Self.roundingError * Double(labels.count)) + 1e-6
        unnormalised = rows.count { location in
            (1 - used[location.split].reduce(0) { $0 + $1[location.row] }).magnitude > tolerance
        }
    }

    /// The number of labeled rows that are not in `rows`.
    var excluded: Int { labeled - rows.count }
    /// The number of excluded rows whose probabilities are all present but not all in range.
    var outOfRange: Int { excluded - incomplete }

    /// - Parameter row: An index into `rows`.
    func probability(_ row: Int, _ label: Int) -> Double {
        min(1, max(0, tables[rows[row].split][label][rows[row].row]))
    }

    private static func rows(_ tables: [[[Double]]], _ codes: ValueCodes, _ all: AllRows) -> [Row] {
        tables.indices.flatMap { split in
            all.canonicalOrder(split).lazy.map { Int($0) }.filter { row in
                codes.codes[split][row] >= 0 && tables[split].allSatisfy { range.contains($0[row]) }
            }.map { Row(split: split, row: $0) }
        }
    }

    /// Returns the total distance of the row sums from 1, over a sample of rows.
    private static func totalSumError(_ tables: [[[Double]]], _ rows: [Row]) -> Double {
        rows.prefix(sumSampleSize).reduce(0) { sum, location in
            sum + (1 - tables[location.split].reduce(0) { $0 + $1[location.row] }).magnitude
        }
    }
}
