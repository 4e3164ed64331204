internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Distinguishes class labels from regression targets, such as prices.
struct LabelKind: Mergeable {
    /// A numeric label with more distinct values than this is treated as continuous.
    private static let maxClasses = 20
    /// The limit that replaces `maxClasses` if most labels are unique.
    private static let maxRareClasses = 10

    /// The number of distinct labels.
    private(set) var count: Int
    private var labeledRows: Int
    private var areNumbers: Bool
    private var areWhole: Bool
    private var distinctNumbers: Int
    private var min: Double
    private var max: Double

    /// - Parameters:
    ///   - labels: All labels, or those of one bucket.
    ///   - areNames: Whether they are raw bytes or tags, which are no numbers even if they look so.
    init(_ labels: ValueCounts, areNames: Bool) {
        count = labels.count
        labeledRows = labels.counts.joined().reduce(0, +)
        let parsed = areNames ? nil : labels.values.asNumbers()
        let numbers = Set((parsed ?? []).filter { !$0.isNaN })
        areNumbers = parsed != nil
        areWhole = numbers.allSatisfy { $0 == $0.rounded() }
        distinctNumbers = numbers.count
        (min, max) = (numbers.min() ?? .infinity, numbers.max() ?? -.infinity)
    }

    mutating func merge(_ other: LabelKind) {
        count += other.count
        labeledRows += other.labeledRows
        areNumbers = areNumbers && other.areNumbers
        areWhole = areWhole && other.areWhole
        distinctNumbers += other.distinctNumbers
        (min, max) = (Swift.min(min, other.min), Swift.max(max, other.max))
    }

    var isContinuous: Bool {
        guard count > Self.maxRareClasses, areNumbers else { return false }
        return count * 2 > labeledRows || count > Self.maxClasses && !areNumberedClasses
    }

    /// Whether the labels are nearly consecutive integers from 0 or 1. These are class numbers, however many there are.
    private var areNumberedClasses: Bool {
        // At least 90 % of the integers in the range must occur.
        areWhole && (min == 0 || min == 1) && Double(distinctNumbers) * 10 >= 9 * (max - min + 1)
    }

    /// The reason to skip a check that needs classes, or nil if the labels are classes.
    func reasonForNoClasses(in column: String) -> String? {
        isContinuous
            ? "'\(column)' is a continuous target with \(Wording.count(count)) different values, not a class" : nil
    }
}
