internal import CoreAlgorithms
internal import Glibc

/// Measures of association between columns. Callers remove rows with missing values first.
package enum Correlation {
    /// Pearson's r, or nil if there are fewer than three rows or a column is constant or contains an infinity.
    package static func pearson(_ x: [Double], _ y: [Double]) -> (r: Double, p: Double)? {
        let count = x.count
        guard count > 2 else { return nil }
        return x.withUnsafeBufferPointer { x in
            y.withUnsafeBufferPointer { y in
                var meanX = 0.0
                var meanY = 0.0
                for row in 0..<count {
                    meanX += x[row]
                    meanY += y[row]
                }
                meanX /= Double(count)
                meanY /= Double(count)
                var xx = 0.0
                var yy = 0.0
                var xy = 0.0
                for row in 0..<count {
                    let dx = x[row] - meanX
                    let dy = y[row] - meanY
                    xx += dx * dx
                    yy += dy * dy
                    xy += dx * dy
                }
                guard xx.isFinite, yy.isFinite else { return rescaledPearson(Array(x), Array(y)) }
                guard xx > 0, yy > 0 else { return nil }
                let r = max(-1, min(1, xy / xx.squareRoot() / yy.squareRoot()))
                return StudentT.twoSided(correlation: r, count: count).map { (r, $0) }
            }
        }
    }

    /// Pearson's r of every two columns of equal length, from one Gram matrix. It is nil where `pearson` is.
    ///
    /// - Complexity: O(columns² · rows).
    package static func matrix(_ columns: [[Double]]) -> [[Double?]] { matrix(columns) { $0 } }

    package static func matrix(_ columns: [[Float]]) -> [[Double?]] { matrix(columns) { Double($0) } }

    private static func matrix<Cell>(_ columns: [[Cell]], _ value: (Cell) -> Double) -> [[Double?]] {
        let gram = centredGramMatrix(columns, value)
        return columns.indices.map { a in
            columns.indices.map { b in
                let first = min(a, b)
                let second = max(a, b)
                let xx = gram[first][first]
                let yy = gram[second][second]
                guard xx.isFinite, yy.isFinite else { return pearson(columns[a].map(value), columns[b].map(value))?.r }
                guard xx > 0, yy > 0, columns[a].count > 2 else { return nil }
                return max(-1, min(1, gram[second][first] / xx.squareRoot() / yy.squareRoot()))
            }
        }
    }

    /// The lower triangle. It is summed over blocks of rows that fit the processor's cache.
    private static func centredGramMatrix<Cell>(_ columns: [[Cell]], _ value: (Cell) -> Double) -> [[Double]] {
        typealias Lanes = SIMD8<Double>
        let vectors = 32
        let means = columns.map { column -> Double in column.reduce(0) { $0 + value($1) } / Double(column.count) }
        var gram = columns.indices.map { [Double](repeating: 0, count: $0 + 1) }
        let block = UnsafeMutableBufferPointer<Lanes>.allocate(capacity: columns.count * vectors)
        defer { block.deallocate() }
        for rows in (columns.first ?? []).indices.blocks(of: vectors * Lanes.scalarCount) {
            block.initialize(repeating: .zero)
            for (a, column) in columns.enumerated() {
                block[(a * vectors)...].withMemoryRebound(to: Double.self) { cells in
                    for row in rows { cells[row - rows.lowerBound] = value(column[row]) - means[a] }
                }
                for b in 0...a {
                    var sum = Lanes.zero
                    for index in 0..<vectors { sum += block[a &* vectors &+ index] * block[b &* vectors &+ index] }
                    gram[a][b] += sum.sum()
                }
            }
        }
        return gram
    }

    /// For values whose squares overflow.
    private static func rescaledPearson(_ x: [Double], _ y: [Double]) -> (r: Double, p: Double)? {
        guard x.allSatisfy(\.isFinite), y.allSatisfy(\.isFinite) else { return nil }
        let largest = [x, y].map { $0.reduce(.leastNormalMagnitude) { max($0, $1.magnitude) } }
        return pearson(x.map { $0 / largest[0] }, y.map { $0 / largest[1] })
    }

    /// The correlation ratio η, the square root of the between-group share of variance, with the p-value of the F-test.
    ///
    /// - Parameter count: The number of groups.
    package static func ratio(_ groups: [Int32], _ numbers: [Double], count: Int) -> (eta: Double, p: Double)? {
        var sums = [Double](repeating: 0, count: count)
        var sizes = [Double](repeating: 0, count: count)
        let mean = numbers.reduce(0, +) / Double(max(1, numbers.count))
        for (group, number) in zip(groups, numbers) {
            sums[Int(group)] += number - mean
            sizes[Int(group)] += 1
        }
        let nonEmptyGroups = Double(sizes.count { $0 > 0 })
        var between = 0.0
        for (sum, size) in zip(sums, sizes) where size > 0 { between += sum * sum / size }
        var within = 0.0
        for (group, number) in zip(groups, numbers) {
            let residual = number - mean - sums[Int(group)] / sizes[Int(group)]
            within += residual * residual
        }
        let freedom = Double(numbers.count) - nonEmptyGroups
        guard nonEmptyGroups > 1, freedom > 0, between + within > 0, (between + within).isFinite else { return nil }
        let f = within > 0 ? between / (nonEmptyGroups - 1) / (within / freedom) : .infinity
        return ((between / (between + within)).squareRoot(), FDistribution.survival(f, nonEmptyGroups - 1, freedom))
    }

    /// The mutual information of a contingency table, in nats.
    package static func mutualInformation(_ table: [[Int]]) -> Double {
        let rowTotals = table.map { Double($0.reduce(0, +)) }
        let columns = (table.first ?? []).indices.map { column in table.reduce(0.0) { $0 + Double($1[column]) } }
        let total = rowTotals.reduce(0, +)
        var sum = 0.0
        for (row, counts) in table.enumerated() {
            for (column, count) in counts.enumerated() where count > 0 {
                let share = Double(count) / total
                sum += share * log(Double(count) * total / (rowTotals[row] * columns[column]))
            }
        }
        return max(0, sum)
    }

    /// The variance inflation factors, which are the diagonal of the inverse correlation matrix. Perfectly collinear
    /// columns have infinite factors and yield nil.
    ///
    /// - Complexity: O(columns³).
    package static func varianceInflationFactors(correlations columns: [[Double?]]) -> [Double?] {
        var matrix = columns.indices.map { a in columns.indices.map { $0 == a ? 1 : columns[a][$0] ?? 0 } }
        var factors = [Double?](repeating: nil, count: columns.count)
        var isSwept = [Bool](repeating: false, count: columns.count)
        // Pivot on the largest residual variance. Columns that remain unswept are linear combinations of swept ones.
        while let next = columns.indices.filter({ !isSwept[$0] }).max(by: { matrix[$0][$0] < matrix[$1][$1] }),
            matrix[next][next] > minResidualVariance
        {
            sweep(&matrix, next)
            isSwept[next] = true
        }
        for column in columns.indices where isSwept[column] {
            let isCollinear = columns.indices.contains { !isSwept[$0] && abs(matrix[$0][column]) > minCoefficient }
            factors[column] = isCollinear ? nil : matrix[column][column]
        }
        return factors
    }

    /// A smaller share of residual variance is treated as rounding error.
    private static let minResidualVariance = 1e-10
    /// A smaller standardised regression coefficient is treated as zero.
    private static let minCoefficient = 1e-5

    /// Applies the sweep operator (Goodnight 1979), regressing the other columns on column `k`.
    ///
    /// An entry for one swept and one unswept column is then a regression coefficient. An entry for two swept columns
    /// belongs to the inverse matrix.
    private static func sweep(_ matrix: inout [[Double]], _ k: Int) {
        let pivot = matrix[k][k]
        for column in matrix.indices { matrix[k][column] /= pivot }
        for row in matrix.indices where row != k {
            let factor = matrix[row][k]
            for column in matrix.indices { matrix[row][column] -= factor * matrix[k][column] }
            matrix[row][k] = -factor / pivot
        }
        matrix[k][k] = 1 / pivot
    }
}
