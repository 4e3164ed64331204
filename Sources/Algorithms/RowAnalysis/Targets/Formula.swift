internal import CoreAlgorithms
internal import Foundation
internal import Statistics

/// A numeric label that is a weighted sum of columns, or a product or ratio of them.
package struct Formula: Sendable {
    package enum Form: String, CaseIterable, Sendable {
        case sum, product
    }

    private static let maxRows = 1500
    private static let maxColumns = 80
    private static let minRowsPerColumn = 5
    private static let minFilledShare = 0.9

    package let form: Form
    package let columns: [String]
    /// What the formula leaves unexplained, as a share of the label's spread.
    package let residual: Double

    /// Regresses the label on the columns, and then its logarithm on theirs. Names only the columns that are needed.
    package init?(label: SampleColumn, columns: [SampleColumn], rows: [Int], maxResidual: Double) {
        let found = Form.allCases.compactMap { Self($0, label, columns, Array(rows.prefix(Self.maxRows)), maxResidual) }
        guard let simplest = found.min(by: { $0.columns.count < $1.columns.count }) else { return nil }
        self = simplest
    }

    private init?(_ form: Form, _ label: SampleColumn, _ all: [SampleColumn], _ rows: [Int], _ maxResidual: Double) {
        func values(_ column: SampleColumn) -> [Double]? {
            guard let numbers = column.numbers else { return nil }
            let values = rows.map { form == .sum ? numbers[$0] : log(numbers[$0]) }
            return Double(values.count(where: \.isFinite)) >= Self.minFilledShare * Double(rows.count) ? values : nil
        }
        guard let labels = values(label) else { return nil }
        let usable = all.compactMap { column in values(column).map { (column.name, $0) } }.prefix(Self.maxColumns)
        let complete = rows.indices.filter { row in labels[row].isFinite && usable.allSatisfy { $0.1[row].isFinite } }
        guard !usable.isEmpty, complete.count >= Self.minRowsPerColumn * (usable.count + 5) else { return nil }
        let target = Self.centred(complete.map { labels[$0] })
        var used = usable.map { name, values in (name: name, values: Self.centred(complete.map { values[$0] })) }
        var residual = Self.residual(of: target, after: used.map(\.values))
        guard residual <= maxResidual else { return nil }
        for index in used.indices.reversed() {
            let rest = Self.residual(of: target, after: used.indices.filter { $0 != index }.map { used[$0].values })
            guard rest <= maxResidual else { continue }
            used.remove(at: index)
            residual = rest
        }
        (self.form, columns, self.residual) = (form, used.map(\.name), residual)
    }

    /// The ninth decile of the least-squares residuals, over that of the target's own deviations. Unlike a ratio of
    /// variances, it is not small merely because one huge row is fitted.
    private static func residual(of target: [Double], after columns: [[Double]]) -> Double {
        // Modified Gram-Schmidt.
        var basis: [[Double]] = []
        func remainder(of vector: [Double]) -> [Double] {
            var rest = vector
            for direction in basis {
                let weight = zip(rest, direction).reduce(0) { $0 + $1.0 * $1.1 }
                for index in rest.indices { rest[index] -= weight * direction[index] }
            }
            return rest
        }
        func length(_ vector: [Double]) -> Double { vector.reduce(0) { $0 + $1 * $1 }.squareRoot() }
        for column in columns {
            let rest = remainder(of: column)
            if case let size = length(rest), size > 1e-9 * length(column) { basis.append(rest.map { $0 / size }) }
        }
        let spread = Self.spread(target)
        return spread > 0 ? Self.spread(remainder(of: target)) / spread : 1
    }

    private static func spread(_ values: [Double]) -> Double {
        let median = Quantile.of(sorted: RadixSort.sorted(values), 0.5)
        return Quantile.of(sorted: RadixSort.sorted(values.map { abs($0 - median) }), 0.9)
    }

    private static func centred(_ values: [Double]) -> [Double] {
        let mean = values.reduce(0, +) / Double(values.count)
        return values.map { $0 - mean }
    }
}
