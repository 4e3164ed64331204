/// Figures are encoded to pass them between the tasks of a distributed job.
extension Figure: Codable {
    /// The same cases without tuples, which cannot be encoded.
    private enum Encoded: Codable {
        case table(title: String, columns: [String], rows: [[String]])
        case bars(title: String, labels: [String], counts: [Int])
        case histogram(title: String, low: Double, high: Double, counts: [Int])
        case pairedBars(PairedBars)
        case heatMap(HeatMap)
        case scatter(Scatter)
    }

    public init(from decoder: any Decoder) throws {
        switch try Encoded(from: decoder) {
        case .table(let title, let columns, let rows): self = .table(title: title, columns: columns, rows: rows)
        case .bars(let title, let labels, let counts): self = .bars(title: title, zip(labels, counts).map { ($0, $1) })
        case .histogram(let title, let low, let high, let counts):
            self = .histogram(title: title, low: low, high: high, counts: counts)
        case .pairedBars(let chart): self = .pairedBars(chart)
        case .heatMap(let chart): self = .heatMap(chart)
        case .scatter(let chart): self = .scatter(chart)
        }
    }

    public func encode(to encoder: any Encoder) throws {
        let encoded: Encoded =
            switch self {
            case .table(let title, let columns, let rows): .table(title: title, columns: columns, rows: rows)
            case .bars(let title, let bars): .bars(title: title, labels: bars.map(\.label), counts: bars.map(\.count))
            case .histogram(let title, let low, let high, let counts):
                .histogram(title: title, low: low, high: high, counts: counts)
            case .pairedBars(let chart): .pairedBars(chart)
            case .heatMap(let chart): .heatMap(chart)
            case .scatter(let chart): .scatter(chart)
            }
        try encoded.encode(to: encoder)
    }
}
