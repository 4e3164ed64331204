internal import DatasetReader
internal import QuorumCore
internal import Statistics

/// What people would have answered for all rows, from one judge's verdicts and a random sample of labels.
struct CorrectedFigures {
    enum Kind: String {
        case mean, share
        case winRate = "win_rate"
    }

    struct Estimate {
        let model: String
        /// The column and its value, or nil for all rows.
        let slice: (column: String, value: String)?
        let kind: Kind
        /// The label whose share this is.
        let label: String?
        let rows: Int
        let labeled: Int
        let mean: CorrectedMean

        /// The corrected figure, or nil if there are too few labels.
        var corrected: CorrectedMean? { labeled >= JudgedTasks.minLabels ? mean : nil }
    }

    /// The estimates for all rows, and then for each slice. A mean or a win rate precedes the shares.
    private(set) var estimates: [Estimate] = []
    /// The signs that the sample is not random, each with the column that shows it.
    private(set) var imbalances: [(column: String, imbalance: SampleImbalance)] = []
    let model: String
    let rows: JudgedRows
    let groupColumn: String?

    private static let maxSlices = 1000

    init(
        _ rows: JudgedRows, of model: Evaluation.Model, truth: TrueAnswers, slices: [String], groupColumns: [String]
    ) throws {
        let groups = rows.drawnGroups(among: groupColumns)
        self.rows = rows
        self.model = model.name
        groupColumn = groups?.column

        var columns = [(name: model.column, values: rows.rows.map { $0.verdict.map { rows.answers.names[$0] } })]
        estimates = estimate(Array(rows.rows.indices), slice: nil, units: groups?.units, truth: truth)
        for column in slices {
            let values = try Self.sliceValues(column, of: rows, path: model.path)
            columns.append((column, values))
            for (value, members) in Dictionary(grouping: values.indices, by: { values[$0] ?? "(none)" }).sorted(by: {
                $0.key < $1.key
            }) {
                estimates += estimate(members, slice: (column, value), units: groups?.units, truth: truth)
            }
        }

        let isDrawn = rows.rows.map(\.isDrawn)
        let sizes = Dictionary(grouping: isDrawn.indices.filter { isDrawn[$0] }) { groups?.units[$0] ?? $0 }.values
        let groupSize = Double(sizes.reduce(0) { $0 + $1.count * $1.count }) / Double(isDrawn.count { $0 })
        imbalances = columns.compactMap { name, values in
            SampleImbalance(values: values, isDrawn: isDrawn, groupSize: groupSize).map { (name, $0) }
        }
    }

    private func estimate(
        _ members: [Int], slice: (column: String, value: String)?, units: [Int]?, truth: TrueAnswers
    ) -> [Estimate] {
        // Two answers that nobody gave stand for the ends of the range, which the other rows may reach.
        let tasks = rows.tasks(members, units: units, extraAnswers: 2)
        let labeled = members.count { rows.rows[$0].label != nil }
        func figure(_ kind: Kind, label: String? = nil, values: [Double], ends: [Double] = [0, 1]) -> Estimate {
            Estimate(
                model: model, slice: slice, kind: kind, label: label, rows: members.count, labeled: labeled,
                mean: tasks.mean(of: values + ends))
        }

        let names = rows.answers.names
        let shares = names.indices.map { answer in
            figure(.share, label: names[answer], values: names.indices.map { $0 == answer ? 1 : 0 })
        }
        if truth.kind == .rating {
            let scale = (truth.question?.scale ?? .default).points
            let ends = [scale.lowerBound, scale.upperBound].map(Double.init)
            return [figure(.mean, values: rows.answers.keys.compactMap { Double($0) }, ends: ends)] + shares
        }
        return (rows.winValues.map { [figure(.winRate, values: $0)] } ?? []) + shares
    }

    private static func sliceValues(_ column: String, of rows: JudgedRows, path: String) throws -> [String?] {
        guard let values = rows.cells(column).map(EvaluatedRows.binned) else {
            throw DatasetError(
                "no_column", path,
                "\(option: .slice): there is no column '\(column)' for all judged rows; check its name. To take it "
                    + "from the file of all rows, give that file as the data, with people's labels in a column that is "
                    + "empty outside the sample, and name that column with \(option: .label)")
        }
        guard Set(values).count <= maxSlices else {
            throw DatasetError(
                "not_supported", path,
                "\(option: .slice): '\(column)' has over \(Wording.count(maxSlices)) values; choose a column with fewer"
            )
        }
        return values
    }
}
