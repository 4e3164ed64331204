internal import DatasetReader
internal import Glibc

/// Divides the space of a few numeric columns into cells, so that each task can search some of them for matches.
///
/// A point is at home in one cell. It is also copied to the neighbouring cells in which it may have a match.
struct ToleranceGrid {
    private struct Axis {
        let coordinate: Int
        let tolerance: Double
        /// Shifts the borders away from frequent values such as 0, and differently on each axis.
        let offset: Double
    }

    private static let maxAxes = 8
    /// The width of a cell in tolerances, for each axis. About one point in eight is then copied.
    private static let widthPerAxis = 16.0
    /// The distance in tolerances within which a point is copied. The excess covers rounding errors.
    private static let reach = 1.01

    private let axes: [Axis]
    private let relative: Double

    /// - Parameters:
    ///   - relative: The relative tolerance, as in `NearbyRows`.
    ///   - factor: The factor by which all tolerances may be widened.
    init(_ columns: [ToleranceColumn], relative: Double, widenedBy factor: Double) {
        let varied = columns.indices.sorted { (columns[$1].distinct, $0) < (columns[$0].distinct, $1) }
        axes = varied.prefix(Self.maxAxes).enumerated().map { index, coordinate in
            Axis(
                coordinate: coordinate, tolerance: max(columns[coordinate].tolerance * factor, .leastNormalMagnitude),
                offset: 0.3 + 0.053 * Double(index))
        }
        self.relative = relative * factor
    }

    /// Replaces `cells` with the keys of the cells that a point goes to, its home first.
    ///
    /// - Parameter scope: The key of everything that must be equal in a match.
    func locate(_ point: (_ coordinate: Int) -> Double, scope: RowKey, in cells: inout [RowKey]) {
        cells.removeAll(keepingCapacity: true)
        cells.append(scope)
        let width = Self.widthPerAxis * Double(axes.count)
        for axis in axes {
            let position = position(of: point(axis.coordinate), on: axis)
            func cell(_ shift: Double) -> UInt64 {
                // Without a tolerance, each value has its own cell. Adding zero turns -0 into 0.
                (relative == 0 ? position + 0 : ((position + shift) / width + axis.offset).rounded(.down)).bitPattern
            }
            let (home, count) = (cell(0), cells.count)
            let below = cell(-Self.reach)
            let neighbour = below != home ? below : cell(Self.reach)
            for index in 0..<count {
                if neighbour != home { cells.append(cells[index].adding(neighbour)) }
                cells[index] = cells[index].adding(home)
            }
        }
    }

    /// Maps values so that those that match are at most 1 apart. The map is linear where the absolute tolerance
    /// applies, and logarithmic where the relative one does.
    private func position(of value: Double, on axis: Axis) -> Double {
        guard relative > 0 else { return value }
        let scaled = axis.tolerance.isFinite ? value * relative / axis.tolerance : 0
        return asinh(min(max(scaled, -0x1p1000), 0x1p1000)) / relative
    }
}
