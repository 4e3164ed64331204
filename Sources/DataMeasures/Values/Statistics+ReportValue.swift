internal import Statistics

extension Distribution {
    var reportedQuantiles: ReportValue {
        .object(zip(Self.levels, quantiles).map { .init(name: "\($0)", value: .number($1)) })
    }

    var reported: ReportValue { Self.table.value(self) }

    /// The summary statistics. Table cells are rounded to suit counts, such as text lengths.
    static var table: FindingTable<Self> {
        [
            .number("min", heading: "Min", decimals: 0) { $0.min },
            .number(heading: "25th percentile", decimals: 1) { $0.quantiles[1] },
            .number(heading: "Median", decimals: 1) { $0.quantiles[2] },
            .number(heading: "75th percentile", decimals: 1) { $0.quantiles[3] },
            .number("max", heading: "Max", decimals: 0) { $0.max },
            .number("mean", heading: "Mean", decimals: 1) { $0.mean },
            .number("std") { $0.std },
            .json("quantiles") { $0.reportedQuantiles },
        ]
    }
}

extension Moments {
    var reported: ReportValue {
        [
            "count": .integer(count), "mean": .number(mean), "std": .number(deviation), "min": .number(min),
            "max": .number(max),
        ]
    }
}
