internal import CoreAlgorithms
internal import Foundation
internal import QuorumCore

/// Finds ranges of rows that differ from the rest of their file, as a batch from another source does.
package struct BlockSearch {
    package enum Sign {
        case trait(Trait)
        case measure(TraitColumn.Measure)
        /// The mistakes of a simple model of the label.
        case errors

        /// How far apart the shares or the mean ranks must be.
        fileprivate var minDifference: Double {
            switch self {
            case .trait: 0.8
            case .measure: 0.42
            case .errors: 0.25
            }
        }
    }

    package struct Difference {
        package let rows: Range<Int>
        package let column: Int
        package let sign: Sign
        /// Shares, or the medians of a measure.
        package fileprivate(set) var values: (inside: Double, outside: Double)
        fileprivate let weight: Double
    }

    package static let minRows = 200
    package static let maxClasses = 50
    private static let minZ = 6.5

    private let columns: [TraitColumn]
    private let label: Int?
    private let count: Int
    /// For the columns by which the file is sorted, the rows at which they change.
    private let keyChanges: [Int: [Int]]
    /// By column. Nil for those of `keyChanges`, and those without a measure or categories.
    private let mainSignals: [RowSignal?]

    /// - Precondition: There is a column, with `minRows` cells.
    package init(_ columns: [TraitColumn], label: Int?) {
        self.columns = columns
        self.label = label
        count = columns[0].count
        let changes = columns.map(Self.changesIfSorted)
        keyChanges = Dictionary(
            uniqueKeysWithValues: changes.enumerated().compactMap { index, rows in rows.map { (index, $0) } })
        mainSignals = zip(columns, changes).map { column, changes in
            guard changes == nil, column.kind != .phrase, column.filledCount > 0 else { return nil }
            return RowSignal(
                column.measures.first?.values.filledRanks
                    ?? column.indicator(of: column.index.cells.max { $0.count < $1.count } ?? []))
        }
    }

    /// Whether over a third of the columns follow the order of the file anyway, so that a block is no surprise.
    package func isOrdered(outside rows: Range<Int> = 0..<0) -> Bool {
        let signals = mainSignals.compactMap(\.self)
        return 3 * signals.count { (rows.isEmpty ? $0 : $0.removing(rows)).followsOrder } > signals.count
    }

    /// Returns whether one column follows the order of the file outside some rows, or has partly sorted texts.
    package func isOrdered(column index: Int, outside rows: Range<Int>) -> Bool {
        let pairs = zip(columns[index].texts, columns[index].texts.dropFirst())
        let ascents = pairs.count { $0.lexicographicallyPrecedes($1) }
        let descents = pairs.count { $1.lexicographicallyPrecedes($0) }
        return columns[index].isText && 5 * ascents > 6 * descents
            || mainSignals[index]?.removing(rows).followsOrder == true
    }

    /// For each block, one difference in every column that shows it, the clearest first.
    package var blocks: [[Difference]] {
        var blocks: [[Difference]] = []
        for found in columns.indices.filter({ keyChanges[$0] == nil }).flatMap(differences).sorted(by: {
            $0.weight > $1.weight
        }) {
            let same = blocks.firstIndex {
                2 * $0[0].rows.clamped(to: found.rows).count > min($0[0].rows.count, found.rows.count)
            }
            guard let same else {
                blocks.append([found])
                continue
            }
            if !blocks[same].contains(where: { $0.column == found.column }) { blocks[same].append(found) }
        }
        return blocks.filter { !isOrdered(outside: $0[0].rows) }
    }

    /// An identifier counts without its digits, so that `easy-7` and `easy-8` are one value.
    private static func changesIfSorted(_ column: TraitColumn) -> [Int]? {
        let stems =
            column.kind == .phrase
            ? column.texts.map { $0.filter { !$0.isASCIIDigit }.digest } : column.codes.map(UInt64.init)
        let changes = stems.indices.dropFirst().filter { stems[$0] != stems[$0 - 1] }
        return !changes.isEmpty && 8 * changes.count <= stems.count && 5 * changes.count <= 6 * KeyNumbers(stems).count
            ? changes : nil
    }

    private func differences(in index: Int) -> [Difference] {
        let column = columns[index]
        let ascending = zip(column.texts, column.texts.dropFirst()).count { !$1.lexicographicallyPrecedes($0) }
        guard !column.isText || 4 * ascending <= 3 * count else { return [] }
        let least = max(16, count / 63)
        var found = column.index.entries(within: least...count - least).filter { mayFormBlock($0.cells) }.compactMap {
            difference(.trait($0.trait), in: index, column.indicator(of: $0.cells), bonus: $0.trait.clarity)
        }
        for (measure, values) in column.measures {
            guard var difference = difference(.measure(measure), in: index, values.filledRanks) else { continue }
            difference.values = (
                values.median(of: difference.rows),
                values.median(of: (0..<count).filter { !difference.rows.contains($0) })
            )
            found.append(difference)
        }
        if index == label, column.kind == .category, column.codes.max()! <= Self.maxClasses, columns.count > 1,
            let difference = difference(.errors, in: index, errors(of: index)),
            difference.values.inside > difference.values.outside
        {
            found.append(difference)
        }
        return found
    }

    /// A quick test that most traits fail: somewhere, a rare one must be dense, or a common one sparse.
    private func mayFormBlock(_ cells: [Int]) -> Bool {
        let edges = [-1] + cells + [count]
        let spans = zip(edges, edges.dropFirst(12)).lazy.map { $1 - $0 }
        return 2 * cells.count < count ? spans.contains { $0 <= 18 } : spans.contains { $0 >= 26 }
    }

    private func difference(_ sign: Sign, in column: Int, _ values: [Double], bonus: Double = 0) -> Difference? {
        let signal = RowSignal(values)
        guard let (rows, z) = signal.block(minZ: Self.minZ), case let means = signal.means(rows),
            abs(means.inside - means.outside) >= sign.minDifference, !signal.removing(rows).followsOrder
        else { return nil }
        let isGroupOfKey = keyChanges.values.contains { changes in
            [rows.lowerBound, rows.upperBound].allSatisfy { edge in
                ([0, count] + changes).contains { abs($0 - edge) <= max(2, count / 200) }
            }
        }
        return isGroupOfKey
            ? nil : Difference(rows: rows, column: column, sign: sign, values: means, weight: z * (1 + bonus))
    }

    /// 1 where naive Bayes on tokens, categories and deciles, fitted to the other rows, predicts another label.
    private func errors(of label: Int) -> [Double] {
        let labels = columns[label].codes
        let sizes = columns[label].frequencies(in: 0..<count)
        let classes = sizes.count
        var features = [[Int]](repeating: [], count: count)
        var width = 0
        for (index, column) in columns.enumerated() where index != label {
            let codes = column[.value]?.bins(quantiles: 10).codes ?? column.codes
            for row in 0..<count {
                guard column.isText else {
                    features[row].append(width + codes[row])
                    continue
                }
                for token in column.bags[row] where column.frequencies[token] > 1 {
                    features[row].append(width + token)
                }
            }
            width += column.isText ? column.vocabulary.count : codes.max()! + 1
        }
        var counts = [Int32](repeating: 0, count: width * classes)
        var totals = [Int](repeating: 0, count: classes)
        for (row, label) in zip(features, labels) {
            for feature in row { counts[feature * classes + label] += 1 }
            totals[label] += row.count
        }
        let logs = (0...count).map { log(Double($0) + 0.5) }
        return zip(features, labels).map { row, label in
            let scores = (0..<classes).map { candidate in
                guard sizes[candidate] > 0 else { return -Double.infinity }
                let own = candidate == label ? 1 : 0
                let total = Double(totals[candidate] - own * row.count) + Double(width) / 2
                let sum = row.reduce(logs[sizes[candidate] - own]) {
                    $0 + logs[Int(counts[$1 * classes + candidate]) - own]
                }
                return sum - Double(row.count) * log(total)
            }
            return scores[label] < scores.max()! ? 1 : 0
        }
    }
}
