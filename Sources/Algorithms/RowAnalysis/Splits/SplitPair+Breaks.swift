internal import Foundation
internal import Statistics

/// A change of a column between two splits that no kind of split explains.
package enum ColumnBreak: Codable, Equatable, Sendable {
    case empty
    /// The values are on another scale. The factor is that between their typical sizes, if both have one.
    case scale(factor: Double?)
}

extension SplitPair {
    private static let minValues = 10
    private static let maxFactorSpread = 2.0
    private static let maxScaleP = 1e-4

    /// - Parameter key: The column of times or groups that `kind` names.
    package func columnBreak(in column: SampleColumn, kind: SplitKind, key: SampleColumn?) -> ColumnBreak? {
        let filled = [training, other].map { rows in Double(rows.count { column.codes[$0] >= 0 }) / Double(rows.count) }
        if filled[0] >= 0.6, filled[1] <= 0.1, other.count >= Self.minValues { return .empty }
        let (base, values) = (column.sortedNumbers(in: training), column.sortedNumbers(in: other))
        guard min(base.count, values.count) >= Self.minValues, column.counts(in: training).count(where: { $0 > 0 }) > 2
        else { return nil }
        let factors = Self.factors(from: base, to: values)
        let isScaled = factors.map { $0.allSatisfy { $0 >= 4 } || $0.allSatisfy { $0 <= 0.25 } } ?? false
        let isBroken =
            switch kind {
            case .random:
                Self.shareOutside(base, values) >= max(0.1, 5 / Double(values.count))
                    || isScaled && Self.isOneFactor(factors!) && Self.differInSize(base, values)
            case .byGroup where column.name == key!.name: false
            case .byGroup:
                Self.shareOutside(base, values) >= 0.5 || isScaled && pValue(of: column, amongGroups: key!) < 0.05
            case .byTime(_, .some): isScaled
            case .byTime: column.name != key!.name && jumps(column, time: key!, isScaled: isScaled)
            }
        return isBroken ? .scale(factor: factors?[1]) : nil
    }

    /// The ratios of the quartiles of the magnitudes, without zeros.
    private static func factors(from base: [Double], to values: [Double]) -> [Double]? {
        let sizes = [base, values].map(magnitudes)
        guard sizes.allSatisfy({ $0.count >= minValues }) else { return nil }
        return [0.25, 0.5, 0.75].map { Quantile.of(sorted: sizes[1], $0) / Quantile.of(sorted: sizes[0], $0) }
    }

    /// Returns the absolute values in ascending order, without zeros.
    private static func magnitudes(_ values: [Double]) -> [Double] { values.filter { $0 != 0 }.map(abs).sorted() }

    /// Returns whether all quartiles have moved by about the same factor, as they do when the unit changes.
    ///
    /// A smaller unit stays within the range of a column that reaches down to zero, so only its quartiles show it. Rows
    /// of another kind change the shape of the distribution too.
    private static func isOneFactor(_ factors: [Double]) -> Bool { factors.max()! <= maxFactorSpread * factors.min()! }

    /// Returns whether the medians of the magnitudes differ beyond chance, by Mood's test.
    ///
    /// The quartiles of a few values with a long tail can be far apart in any random split.
    private static func differInSize(_ base: [Double], _ values: [Double]) -> Bool {
        let sizes = [base, values].map(magnitudes)
        let median = Quantile.of(sorted: sizes.joined().sorted(), 0.5)
        let table = sizes.map { sizes in [sizes.count { $0 < median }, sizes.count { $0 > median }] }
        return ChiSquare.independence(table).p < maxScaleP
    }

    /// The share of values beyond the base's range by half its width, on the plain or the logarithmic scale.
    private static func shareOutside(_ base: [Double], _ values: [Double]) -> Double {
        let scales: [(Double) -> Double] = min(base[0], values[0]) > 0 ? [{ $0 }, { log($0) }] : [{ $0 }]
        return scales.map { scale in
            let (low, high) = (scale(base[base.count / 100]), scale(base[base.count - 1 - base.count / 100]))
            let margin = (high - low) / 2
            return high > low ? Double(values.count { !(low - margin...high + margin).contains(scale($0)) }) : 0
        }.max()! / Double(values.count)
    }

    /// A series may wander anywhere, so its range says nothing. But a change of unit is a jump exactly where the splits
    /// meet, and larger than any step within them.
    private func jumps(_ column: SampleColumn, time: SampleColumn, isScaled: Bool) -> Bool {
        let numbers = column.numbers!
        let (before, after) = (inOrder(training, of: time), inOrder(other, of: time))
        let isOtherLater = time.codes[after[after.count / 2]] >= time.codes[before[before.count / 2]]
        // Each split's logarithmic sizes, starting where they meet.
        let sizes = [isOtherLater ? before.reversed() : before, isOtherLater ? after : after.reversed()].map { rows in
            rows.map { log(abs(numbers[$0])) }.filter(\.isFinite)
        }
        let length = min(sizes[1].count, max(Self.minValues, sizes[0].count / 25))
        guard length >= Self.minValues, sizes[0].count >= 2 * length else { return isScaled }
        let levels = sizes.map { sizes in
            stride(from: 0, through: sizes.count - length, by: length).map {
                Quantile.of(sorted: sizes[$0..<$0 + length].sorted(), 0.5)
            }
        }
        let jump = abs(levels[1][0] - levels[0][0])
        let largestStep = levels.flatMap { zip($0, $0.dropFirst()).map { abs($1 - $0) } }.max()!
        return jump > max(log(1.8), 1.25 * largestStep) || isScaled && jump > log(3)
    }
}
