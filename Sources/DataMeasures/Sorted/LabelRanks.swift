internal import DatasetReader
internal import MapReduce
internal import Statistics

/// Ranks labeled rows by a key, and adds up the ranks of each class.
///
/// Rows are shuffled by ranges of the key and ranked within each range. The sums are then shuffled by class, so the
/// number of classes has no limit.
struct LabelRanks {
    /// The rows of one class in one range, or in all of them.
    struct ClassRanks: BitwiseCopyable {
        fileprivate let label: RowKey
        fileprivate let range: Int
        fileprivate(set) var rows = 0
        fileprivate var rankSum = 0.0
    }

    /// A summary of a range that has rows, for use by the other ranges.
    fileprivate struct Outline: BitwiseCopyable {
        let range: Int
        let firstLabel: RowKey
        let lastLabel: RowKey
        var rows = 0
        var ties = 0.0
        var equalNeighbours = 0
    }

    private struct Outlines: Mergeable {
        var all: Packed<Outline>

        mutating func merge(_ other: Outlines) { all.elements += other.all.elements }
    }

    private struct Squares: Mergeable {
        var classes: Int
        var sum: Double

        mutating func merge(_ other: Squares) {
            classes += other.classes
            sum += other.sum
        }
    }

    /// The classes that have rows. Each is in one bucket.
    let classes: Partitioned<[ClassRanks]>
    /// In ascending order of their ranges.
    private let outlines: Deferred<[Outline]>
    private let squares: Deferred<Squares>

    /// - Parameter splitters: At most one range for each bucket.
    init(_ name: String, _ rows: Partitioned<LabeledKeys>, splitters: Splitters) {
        let ranges = rows.shuffled(
            name, divide: { rows, _ in rows.divided(by: splitters) }, merge: { LabeledKeys(merging: $0) }
        ).enumerated()
        // This is computed in the round that shuffles by class, so the buckets of the classes know it.
        let outlines = ranges.reduce("\(name).outlines") { range, rows in
            Outlines(all: Packed(Outline(rows, range: range).map { [$0] } ?? []))
        }.map { $0.all.elements.sorted { $0.range < $1.range } }
        self.outlines = outlines
        classes = ranges.map { Self.ranks($0.element, range: $0.number) }
            .shuffled("\(name).classes") { (ranks: ClassRanks) in ranks.label.low }
            .map { Self.totals($0, try outlines.get()) }
        squares = classes.reduce("\(name).squares") { classes in
            Squares(classes: classes.count, sum: classes.reduce(0) { $0 + $1.rankSum * $1.rankSum / Double($1.rows) })
        }
    }

    func rowCount() throws -> Int { try outlines.get().reduce(0) { $0 + $1.rows } }

    /// The number of adjacent rows with the same label.
    ///
    /// - Precondition: No two rows have the same key.
    func equalNeighbours() throws -> Int {
        let outlines = try outlines.get()
        return outlines.reduce(0) { $0 + $1.equalNeighbours }
            + zip(outlines, outlines.dropFirst()).count { $0.lastLabel == $1.firstLabel }
    }

    /// The Kruskal–Wallis test of whether the key depends on the label.
    func test() throws -> (statistic: Double, p: Double, effect: Double)? {
        let squares = try squares.get()
        return KruskalWallis.test(
            squares: squares.sum, groups: squares.classes, count: try rowCount(),
            ties: try outlines.get().reduce(0) { $0 + $1.ties })
    }

    /// Adds up the ranks within a range. They start at 1, and tied rows get the average of theirs.
    private static func ranks(_ rows: LabeledKeys, range: Int) -> [ClassRanks] {
        var classes = rows.classes.map { ClassRanks(label: $0, range: range) }
        let entries = rows.entries
        var before = 0
        rows.forEachKey { indices, count in
            let rank = Double(2 * before + count + 1) / 2
            for index in indices {
                let entry = entries[index]
                classes[Int(entry.label)].rows += Int(entry.rows)
                classes[Int(entry.label)].rankSum += rank * Double(entry.rows)
            }
            before += count
        }
        return classes.filter { $0.rows > 0 }
    }

    /// Adds up each class over the ranges, raising its ranks by the number of rows in lower ranges.
    private static func totals(_ ranks: [ClassRanks], _ outlines: [Outline]) -> [ClassRanks] {
        guard outlines.count > 1 else { return ranks }
        let starts = outlines.reduce(into: [0]) { $0.append($0.last! + $1.rows) }
        let before = Dictionary(uniqueKeysWithValues: zip(outlines.map(\.range), starts))
        var totals: [ClassRanks] = []
        for ranks in ranks.sorted(by: { $0.label < $1.label }) {
            if totals.last?.label != ranks.label { totals.append(ClassRanks(label: ranks.label, range: 0)) }
            totals[totals.count - 1].rows += ranks.rows
            totals[totals.count - 1].rankSum += ranks.rankSum + Double(before[ranks.range]!) * Double(ranks.rows)
        }
        return totals
    }
}

extension LabelRanks.Outline {
    fileprivate init?(_ keys: LabeledKeys, range: Int) {
        let entries = keys.entries
        guard let first = entries.first, let last = entries.last else { return nil }
        self.init(range: range, firstLabel: keys.classes[Int(first.label)], lastLabel: keys.classes[Int(last.label)])
        equalNeighbours = zip(entries, entries.dropFirst()).count { $0.label == $1.label }
        keys.forEachKey { _, count in
            let size = Double(count)
            rows += count
            ties += size * size * size - size
        }
    }
}
