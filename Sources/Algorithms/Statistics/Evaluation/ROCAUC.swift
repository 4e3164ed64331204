internal import CoreAlgorithms
internal import Glibc

/// The area under the ROC curve: the probability that a positive row scores higher than a negative one.
package struct ROCAUC: Codable, Sendable {
    package let value: Double
    /// The 95 % interval, from the standard error of Hanley and McNeil (1982).
    package let low: Double
    package let high: Double

    /// Fails unless both classes occur.
    package init?(_ scores: [Double], isPositive: [Bool]) {
        self.init(zip(scores, isPositive).map { (score: $0, positives: $1 ? 1 : 0, negatives: $1 ? 0 : 1) })
    }

    /// Computes the area from groups of rows that share a score. Fails unless both classes occur.
    package init?(_ groups: [(score: Double, positives: Int, negatives: Int)]) {
        let n = Double(groups.reduce(0) { $0 + $1.positives })
        let m = Double(groups.reduce(0) { $0 + $1.negatives })
        guard n > 0, m > 0 else { return nil }
        let order = RadixSort.sortedIndices(groups.map { SortKey.of($0.score) })
        // Count the correctly ordered pairs. A tie counts as half.
        var (orderedPairs, negativesBelow) = (0.0, 0.0)
        var start = 0
        while start < order.count {
            var (positives, negatives) = (0, 0)
            var end = start
            while end < order.count, groups[Int(order[end])].score == groups[Int(order[start])].score {
                positives += groups[Int(order[end])].positives
                negatives += groups[Int(order[end])].negatives
                end += 1
            }
            orderedPairs += Double(positives) * (negativesBelow + Double(negatives) / 2)
            negativesBelow += Double(negatives)
            start = end
        }
        self.init(area: orderedPairs / (n * m), positives: n, negatives: m)
    }

    /// An area with the interval that so many independent observations of each class give it.
    package init(area: Double, positives n: Double, negatives m: Double) {
        value = area
        let (q1, q2) = (area / (2 - area), 2 * area * area / (1 + area))
        let variance = (area * (1 - area) + (n - 1) * (q1 - area * area) + (m - 1) * (q2 - area * area)) / (n * m)
        let margin = Normal.z95 * max(0, variance).squareRoot()
        low = max(0, area - margin)
        high = min(1, area + margin)
    }
}
