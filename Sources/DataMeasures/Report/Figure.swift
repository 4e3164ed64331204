internal import TableIO

/// A table or chart that presents a finding.
public enum Figure: Equatable, Sendable {
    case table(title: String, columns: [String], rows: [[String]])
    /// A bar chart of labeled counts.
    case bars(title: String, [(label: String, count: Int)])
    /// Counts of values between `low` and `high`, in bins of equal width.
    case histogram(title: String, low: Double, high: Double, counts: [Int])
    case pairedBars(PairedBars)
    case heatMap(HeatMap)
    case scatter(Scatter)

    public static func == (a: Figure, b: Figure) -> Bool {
        switch (a, b) {
        case (.table(let title, let columns, let rows), .table(let other, let otherColumns, let otherRows)):
            title == other && columns == otherColumns && rows == otherRows
        case (.bars(let title, let bars), .bars(let other, let otherBars)):
            title == other && bars.elementsEqual(otherBars, by: ==)
        case (.histogram(let title, let low, let high, let counts), .histogram(let b, let l, let h, let c)):
            title == b && low == l && high == h && counts == c
        case (.pairedBars(let chart), .pairedBars(let other)): chart == other
        case (.heatMap(let chart), .heatMap(let other)): chart == other
        case (.scatter(let chart), .scatter(let other)): chart == other
        default: false
        }
    }
}

/// A grouped bar chart that compares proportions across several series.
public struct PairedBars: Equatable, Codable, Sendable {
    public struct Bar: Equatable, Codable, Sendable {
        public let label: String
        /// One proportion per series, from 0 to 1.
        public let shares: [Double]
    }

    public let title: String
    public let series: [String]
    public let bars: [Bar]
}

/// A matrix drawn as a grid of colored cells.
public struct HeatMap: Equatable, Codable, Sendable {
    public let title: String
    public let rows: [String]
    public let columns: [String]
    /// The values by row: 0 to 1, or -1 to 1 for signed measures. Empty cells are `nil`.
    public let values: [[Double?]]
    /// The cell labels, by row.
    public let words: [[String]]
}

/// A log-log scatter plot with a fitted line.
public struct Scatter: Equatable, Codable, Sendable {
    public struct Point: Equatable, Codable, Sendable {
        public let x: Double
        public let y: Double
    }

    public let title: String
    public let xTitle: String
    public let yTitle: String
    public let points: [Point]
    /// The line's two endpoints, or empty if there is no line.
    public let line: [Point]
}
