internal import DatasetReader
internal import MapReduce
internal import Statistics

/// How often the rows of one class repeat, within and across splits.
struct ClassRepeats: Mergeable {
    /// The p-value below which repeats are too uneven to come from oversampling.
    private static let minEvennessP = 0.001

    /// The number of distinct rows in each split.
    private(set) var distinct: [Int]
    /// The number of rows of the first split that are also in the second.
    private(set) var copied: [[Int]]
    /// The number of distinct rows in all splits together.
    private var groups = 0
    /// The number of those that occur once.
    private var singles = 0
    private var rows = 0
    /// The sum of the squared number of times that each distinct row occurs.
    private var squares = 0.0

    private init(splitCount: Int) {
        distinct = Array(repeating: 0, count: splitCount)
        copied = Array(repeating: distinct, count: splitCount)
    }

    /// Summarises each class.
    static func of(_ grouped: GroupedRows, _ classes: LabelClasses) -> [ClassRepeats] {
        let (splitCount, labels) = (grouped.splitCount, grouped.labels()!)
        let classOfLabel = Dictionary(zip(classes.hashes.map(GroupedRows.Entry.label(hash:)), 0...)) { first, _ in first
        }
        let classOfCode = grouped.entryLabels(labels).map { classOfLabel[$0]! }
        var all = Array(repeating: ClassRepeats(splitCount: splitCount), count: classes.count)
        // The rows of each class and group so far, and the last split that had any.
        var repeats = [[Int32: (rows: Int, split: Int)]](repeating: [:], count: classes.count)
        for split in 0..<splitCount {
            for (entry, code) in labels.codes[split].enumerated() where code >= 0 {
                let (label, group) = (classOfCode[Int(code)], grouped.groups.groupOfRow[split][entry])
                let (weight, earlier) = (grouped.weight(of: entry, in: split), repeats[label][group])
                repeats[label][group] = ((earlier?.rows ?? 0) + weight, split)
                if earlier?.split != split { all[label].distinct[split] += 1 }
                for other in 0..<splitCount where grouped.size(of: Int(group), in: other) > 0 {
                    all[label].copied[split][other] += weight
                }
            }
        }
        for label in all.indices {
            for (rows, _) in repeats[label].values {
                all[label].groups += 1
                all[label].singles += rows == 1 ? 1 : 0
                all[label].rows += rows
                all[label].squares += Double(rows) * Double(rows)
            }
        }
        return all
    }

    mutating func merge(_ other: ClassRepeats) {
        distinct.merge(other.distinct)
        copied.merge(other.copied)
        groups += other.groups
        singles += other.singles
        rows += other.rows
        squares += other.squares
    }

    /// Whether most rows repeat across the dataset, and do so at least as evenly as under random resampling, by the
    /// index of dispersion (Fisher 1925).
    var isEven: Bool {
        guard groups > 0, singles <= groups / 2 else { return false }
        let statistic = max(0, squares * Double(groups) / Double(rows) - Double(rows))
        return ChiSquare.survival(statistic, freedom: groups - 1) >= Self.minEvennessP
    }
}
