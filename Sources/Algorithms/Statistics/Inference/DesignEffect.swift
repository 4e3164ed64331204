/// The factor by which drawing whole groups raises the variance of a mean (Kish 1965).
package enum DesignEffect {
    /// The assumed sum of squares that is shared by whole groups. It decides only if the residuals are nearly all 0.
    private static let priorSquares = 0.1

    /// Estimates the design effect from the residuals of values in 0...1. The result is at least 1.
    ///
    /// The result includes the uncertainty of a variance from few groups, by Student's t (Korn and Graubard 1998).
    ///
    /// - Parameter residuals: For each observation, its group and its difference from the value that is expected for it.
    package static func of(_ residuals: [(unit: Int, residual: Double)]) -> Double {
        // An array keeps the order of the additions, and so their rounding, the same in every run.
        var indices: [Int: Int] = [:]
        var groups: [(size: Double, sum: Double)] = []
        for (unit, residual) in residuals {
            let index = indices[unit, default: groups.count]
            if index == groups.count {
                indices[unit] = index
                groups.append((0, 0))
            }
            groups[index].size += 1
            groups[index].sum += residual
        }
        guard groups.count < residuals.count else { return 1 }
        let (count, freedom) = (Double(residuals.count), Double(groups.count - 1))
        guard freedom > 0 else { return count }

        let groupSize = groups.reduce(0) { $0 + $1.size * $1.size } / count
        let groupSquares = groups.reduce(0) { $0 + $1.sum * $1.sum } * (freedom + 1) / freedom
        let squares = residuals.reduce(0) { $0 + $1.residual * $1.residual }
        let ratio = (groupSquares + priorSquares * groupSize) / (squares + priorSquares)
        let widening = StudentT.t95(freedom: freedom) / Normal.z95
        return min(count, max(1, ratio) * widening * widening)
    }
}
