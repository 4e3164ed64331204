internal import DatasetReader
internal import QuorumCore
internal import Statistics

extension CorrectedFigures {
    /// With more labels, the conclusions and the terminal's slices are about the most frequent one.
    private static let maxLeadingShares = 3

    /// The estimates for all rows.
    var overall: [Estimate] { Array(estimates.prefix { $0.slice == nil }) }

    /// The mean, the win rate or the main shares, for all rows and for each slice.
    var leading: [Estimate] {
        guard overall[0].kind == .share else { return estimates.filter { $0.kind != .share } }
        let shares = overall.filter { $0.mean.value > 0 }.sorted { $0.mean.value > $1.mean.value }
        let labels = shares.prefix(shares.count > Self.maxLeadingShares ? 1 : shares.count).map(\.label)
        return estimates.filter { labels.contains($0.label) }
    }

    var conclusions: [String] {
        guard overall[0].corrected != nil else {
            return [
                "\(model): no corrected figure, because it takes \(JudgedTasks.minLabels) labeled rows, and there are "
                    + "\(overall[0].labeled)"
            ]
        }
        let doubt = imbalances.isEmpty ? "" : ", but the sample does not look random"
        return leading.filter { $0.slice == nil }.map { estimate in
            let own = estimate.mean.judge.map { "; \(model) alone says \(estimate.text($0))" } ?? ""
            return "By people's labels, the \(estimate.title) in all \(Wording.count(estimate.rows, "row")) is about "
                + "\(estimate.text(estimate.mean.value)) (\(estimate.text(estimate.mean.interval)))\(doubt)\(own)"
        }
    }

    var note: String {
        let units = groupColumn.map { "in whole groups of '\($0)'" } ?? "one by one"
        return "\(model): \(Wording.count(rows.rows.count { $0.isDrawn })) of \(Wording.count(rows.rows.count, "row")) "
            + "count as drawn at random, \(units)"
    }

    var warnings: [Message] {
        var warnings = imbalances.map { column, imbalance in
            let (drawn, other) = (Wording.percent(imbalance.drawnShare), Wording.percent(imbalance.otherShare))
            return Message(
                "The sample does not look random, so the corrected figures may be wrong: '\(column)' is "
                    + "'\(Excerpt.of(imbalance.value))' in \(drawn) of its rows, but in \(other) of the others")
        }
        let unlabeled = rows.rows.count { $0.isDrawn && $0.label == nil }
        if unlabeled > 0 {
            warnings.append(
                "Rows of the sample without a label, which widen the intervals: \(Wording.count(unlabeled))")
        }
        let unjudged = rows.rows.count { $0.verdict == nil }
        if unjudged > 0 {
            warnings.append(
                overall[0].mean.usesJudge
                    ? Message("Rows without a usable verdict of \(model): \(Wording.count(unjudged))")
                    : Message(
                        "Rows without a usable verdict of \(model): \(Wording.count(unjudged)), so the figures rest on "
                            + "people's labels alone"))
        }
        return warnings
    }
}

extension CorrectedFigures.Estimate {
    var title: String {
        switch kind {
        case .mean: "mean rating"
        case .winRate: "win rate of the first option"
        case .share: "share of '\(Excerpt.of(label ?? ""))'"
        }
    }

    func text(_ value: Double) -> String { kind == .mean ? Wording.decimal(value, 2) : Wording.percent(value) }

    func text(_ interval: ClosedRange<Double>) -> String {
        "\(kind == .mean ? text(interval.lowerBound) : Wording.decimal(100 * interval.lowerBound, 1)) to "
            + text(interval.upperBound)
    }
}
