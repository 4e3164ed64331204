internal import CoreAlgorithms

/// How well each row's input fits its own target and those of nearby rows, in standard deviations of chance.
struct ShiftFits {
    /// No offset, the offsets that are searched, and then distant ones, which show how large a fit gets by chance.
    static let measuredOffsets = [0] + ShiftScan.offsets + [-29, -17, 17, 29]
    private static let maxDeviations = 4.0
    private static let minWindow = 32

    /// In the order of `measuredOffsets`, without the distant ones.
    private var byOffset: [[Double]]

    /// - Parameter fits: For each of `measuredOffsets`, the fit of each row, or NaN if no row is at that offset.
    init(standardising fits: [[Double]]) {
        let nearCount = 1 + ShiftScan.offsets.count
        func meanOfChance(_ value: (Double) -> Double) -> Double {
            var (sum, count) = (0.0, 0)
            for distant in fits[nearCount...] {
                for fit in distant where !fit.isNaN { (sum, count) = (sum + value(fit), count + 1) }
            }
            return sum / Double(max(1, count))
        }
        let mean = meanOfChance { $0 }
        let deviation = meanOfChance { ($0 - mean) * ($0 - mean) }.squareRoot()
        func clipped(_ fit: Double) -> Double {
            max(-Self.maxDeviations, min(Self.maxDeviations, (fit - mean) / (deviation + 1e-9)))
        }
        // Clipping moves the mean of a skewed fit.
        let bias = meanOfChance(clipped)
        byOffset = fits[..<nearCount].map { fits in
            .tabulating(fits.count) { fits[$0].isNaN ? 0 : clipped(fits[$0]) - bias }
        }
    }

    private var means: [Double] { byOffset.map { $0.reduce(0, +) / Double(max(1, $0.count)) } }

    /// How much better the rows fit at the best offset than at a typical near one.
    var strength: Double {
        let sorted = means.sorted()
        return sorted[sorted.count - 1] - sorted[sorted.count / 2]
    }

    /// Whether the fits exceed chance at some offset.
    var isTelling: Bool { means.contains { $0 > 0.1 } }

    mutating func add(_ other: ShiftFits) { byOffset = zip(byOffset, other.byOffset).map { zip($0, $1).map(+) } }

    /// The shifted stretches that any of several kinds of fits shows among some consecutive rows, strongest first.
    static func stretches(of views: [ShiftFits], in rows: Range<Int>, offsets: [Int], minZ: Double)
        -> [ShiftScan.Stretch]
    {
        var found = [ShiftScan.Stretch]()
        var remaining = [rows]
        while found.count < ShiftScan.maxStretches, let rows = remaining.popLast() {
            let all = views.flatMap { view in offsets.compactMap { view.strongest(in: rows, offset: $0) } }
            guard let best = all.max(by: { $0.z < $1.z }), best.z >= minZ else { continue }
            found.append(best)
            remaining += [rows.lowerBound..<best.rows.lowerBound, best.rows.upperBound + 1..<rows.upperBound]
        }
        return found.sorted { $0.z > $1.z }
    }

    /// Tries windows of 32, 64, … rows, and then finds the edges of the best.
    private func strongest(in rows: Range<Int>, offset: Int) -> ShiftScan.Stretch? {
        guard rows.count >= Self.minWindow else { return nil }
        let (own, other) = (byOffset[0], byOffset[Self.measuredOffsets.firstIndex(of: offset)!])
        func sums(_ value: (_ row: Int) -> Double) -> [Double] {
            var sum = 0.0
            return .tabulating(rows.count + 1) { index in
                if index > 0 { sum += value(rows.lowerBound + index - 1) }
                return sum
            }
        }
        let ownSums = sums { own[$0] }
        let otherSums = sums { other[$0] }
        let squares = sums { (other[$0] - own[$0]) * (other[$0] - own[$0]) }
        var best = (z: 0.0, mean: 0.0, start: 0, size: 0)
        for size in sequence(first: Self.minWindow, next: { $0 < rows.count ? min(2 * $0, rows.count) : nil }) {
            for start in Array(stride(from: 0, to: rows.count - size, by: size / 4)) + [rows.count - size] {
                func total(_ sums: [Double]) -> Double { sums[start + size] - sums[start] }
                let fit = total(otherSums)
                let gain = total(otherSums) - total(ownSums)
                guard gain > fit / 2 else { continue }
                // In a smooth series the gain hardly varies, so its variance counts as at least 1 a row.
                let z = min(gain / max(total(squares), Double(size)).squareRoot(), fit / Double(size).squareRoot())
                if z > best.z { best = (z, fit / Double(size), start, size) }
            }
        }
        guard best.z > 0 else { return nil }
        // Inside the stretch a row adds the mean fit, and outside nothing. The likeliest edges follow from that.
        let middle = best.start + best.size / 2
        func excess(_ edge: Int) -> Double { otherSums[edge] - ownSums[edge] / 2 - best.mean / 4 * Double(edge) }
        let first = (0...middle).min { excess($0) < excess($1) }!
        let end = (middle + 1...rows.count).max { excess($0) < excess($1) }!
        return ShiftScan.Stretch(rows: rows.lowerBound + first...rows.lowerBound + end - 1, offset: offset, z: best.z)
    }
}
