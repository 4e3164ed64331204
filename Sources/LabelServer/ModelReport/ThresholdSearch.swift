import Consensus
import Statistics

/// Counts predictions by confidence, in steps of 0.0001.
struct ScoreHistogram: Sendable {
    fileprivate static let steps = 10_000.0

    fileprivate private(set) var bins: [Int: (count: Int, errors: Int)] = [:]
    private(set) var count = 0

    mutating func add(_ score: Double, isError: Bool = false) {
        // Compare as accepting does, since the product may have been rounded across a step.
        let nearest = Int((score * Self.steps).rounded())
        let bin = score >= Double(nearest) / Self.steps ? nearest : nearest - 1
        bins[bin, default: (0, 0)].count += 1
        if isError { bins[bin, default: (0, 0)].errors += 1 }
        count += 1
    }
}

/// Estimates the errors that accepting waiting predictions would make, for several confidence thresholds.
///
/// The thresholds are quantiles of the labeled predictions' scores, so they do not depend on which are wrong. Their
/// intervals hold all at once (Bonferroni), and therefore also for the threshold that is picked afterwards.
///
/// Waiting tasks often have other scores than labeled ones, for example after the best have been accepted. The error
/// rate between two thresholds is therefore weighted by the tasks that wait there. The interval is Clopper and
/// Pearson's, for the effective sample size of those weights (Korn and Graubard 1998).
struct ThresholdSearch {
    struct Candidate {
        let threshold: Double
        /// The waiting tasks that reach the threshold.
        let tasks: Int
        /// The labeled tasks that reach it.
        let labels: Int
        let errorRate: Double
        let interval: (low: Double, high: Double)
    }

    /// The labels from one threshold up to the next.
    private struct Band {
        var lowestBin = 0
        var labels = 0
        var errors = 0
    }

    private static let maxCandidates = 20

    /// Highest threshold first. Each accepts more tasks than the one before.
    private(set) var candidates: [Candidate] = []

    /// - Parameter independence: The independent draws per label, which is below 1 if whole groups were drawn.
    init(labeled: ScoreHistogram, independence: Double, waiting: ScoreHistogram) {
        let bands = Self.bands(of: labeled)
        var (tasks, labels, errors, squaredWeights) = (0, 0, 0.0, 0.0)
        for band in bands {
            let added = waiting.bins.reduce(0) { $0 + ($1.key >= band.lowestBin ? $1.value.count : 0) } - tasks
            labels += band.labels
            guard added > 0 else { continue }
            let weight = Double(added) / Double(band.labels)
            tasks += added
            errors += weight * Double(band.errors)
            squaredWeights += weight * weight * Double(band.labels)
            let rate = min(1, errors / Double(tasks))
            let effectiveSize = independence * Double(tasks) * Double(tasks) / squaredWeights
            candidates.append(
                Candidate(
                    threshold: Double(band.lowestBin) / ScoreHistogram.steps, tasks: tasks, labels: labels,
                    errorRate: rate,
                    interval: Self.clopperPearson(rate, size: effectiveSize, tail: 0.025 / Double(bands.count))))
        }
    }

    /// The threshold that accepts the most tasks while its error rate's whole interval is within the limit.
    func best(maxErrorRate: Double) -> Candidate? { candidates.last { $0.interval.high <= maxErrorRate } }

    private static func bands(of labeled: ScoreHistogram) -> [Band] {
        var bands: [Band] = []
        var band = Band()
        var total = 0
        for (bin, counts) in labeled.bins.sorted(by: { $0.key > $1.key }) {
            band = Band(lowestBin: bin, labels: band.labels + counts.count, errors: band.errors + counts.errors)
            let quantile = total * maxCandidates / labeled.count
            total += counts.count
            guard total * maxCandidates / labeled.count > quantile else { continue }
            bands.append(band)
            band = Band()
        }
        return bands
    }

    private static func clopperPearson(_ rate: Double, size: Double, tail: Double) -> (low: Double, high: Double) {
        let errors = rate * size
        return (
            rate <= 0 ? 0 : IncompleteBeta.inverse(errors, size - errors + 1, tail),
            rate >= 1 ? 1 : IncompleteBeta.inverse(errors + 1, size - errors, 1 - tail)
        )
    }
}
