internal import MapReduce

/// Divides a split's rows and the controls into strata, within which twins are equally likely by chance.
struct Strata: Sendable {
    private struct Side {
        /// The stratum of each of `SearchedRows.rows`. The other rows are in stratum 0.
        let strata: [Int]
        let sizes: [Int]

        init(_ strata: [Int], total: Int, stratumCount: Int) {
            var sizes = [Int](repeating: 0, count: stratumCount)
            for stratum in strata { sizes[stratum] += 1 }
            sizes[0] += total - strata.count
            (self.strata, self.sizes) = (strata, sizes)
        }

        func countsByStratum(_ hasTwin: [Bool]) -> [Int] {
            var counts = [Int](repeating: 0, count: sizes.count)
            for row in strata.indices where hasTwin[row] { counts[strata[row]] += 1 }
            return counts
        }
    }

    private let rows: Side
    private let controls: Side

    init(_ rows: SearchedRows, _ controls: SearchedRows, by stratum: (SearchedRows.Row) -> Int) {
        let strata = [rows, controls].map { $0.rows.elements.map(stratum) }
        let count = (strata.joined().max() ?? 0) + 1
        self.rows = Side(strata[0], total: rows.count, stratumCount: count)
        self.controls = Side(strata[1], total: controls.count, stratumCount: count)
    }

    /// What the controls predict for the strata that have any twin. The other strata say nothing about an excess.
    struct Prediction: Sendable {
        var rows = 0
        var twins = 0.0
        /// The sum over the strata of the squared rows, divided by the controls.
        fileprivate var variance = 0.0

        /// The strata weigh the controls unequally, so those count as fewer (Kish's effective sample size).
        var effectiveControls: Int { max(1, Int((Double(rows) * Double(rows) / max(variance, 1e-9)).rounded())) }
    }

    /// A stratum without controls is no evidence, so its twins are all predicted.
    func prediction(_ rowHasTwin: [Bool], _ controlHasTwin: [Bool]) -> Prediction {
        let (found, usual) = (rows.countsByStratum(rowHasTwin), controls.countsByStratum(controlHasTwin))
        var prediction = Prediction()
        for stratum in found.indices where found[stratum] + usual[stratum] > 0 {
            let (size, controlCount) = (Double(rows.sizes[stratum]), Double(controls.sizes[stratum]))
            prediction.rows += rows.sizes[stratum]
            prediction.twins +=
                controlCount == 0 ? Double(found[stratum]) : size * Double(usual[stratum]) / controlCount
            prediction.variance += size * size / max(1, controlCount)
        }
        return prediction
    }
}
