internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// How one split was separated from training, and which of its differences from training that explains.
struct SplitDesign: Codable {
    let split: Int
    let kind: SplitKind
    /// The columns that changed in a way that no split explains.
    let breaks: [String: ColumnBreak]
    /// For each column, a lower bound on the p-value of its drift: the one among groups, or 1 if it moves no more than
    /// it usually does over time.
    let pValues: [String: Double]

    init(_ sample: ModelSample, split: Int) {
        let pair = SplitPair(
            training: sample.training, other: sample.ranges[split],
            available: (sample.available[sample.data.trainingSplit], sample.available[split]))
        let kind = pair.kind(times: sample.times, groups: sample.groups, columns: sample.features + sample.codes)
        let key: SampleColumn? =
            switch kind {
            case .random: nil
            case .byGroup(let name): (sample.groups + sample.features + sample.codes).first { $0.name == name }
            case .byTime(let name, _): sample.times.first { $0.name == name }
            }
        let label = sample.data.hasLabels(split) ? [sample.label].compactMap { $0 } : []
        var (breaks, pValues) = ([String: ColumnBreak](), [String: Double]())
        // The month of a split by time changes by design.
        let timeParts = kind.isByTime ? sample.calendarParts : []
        for column in sample.features + label + sample.codes where !timeParts.contains(column.name) {
            breaks[column.name] = pair.columnBreak(in: column, kind: kind, key: key)
        }
        for column in sample.features + label where breaks[column.name] == nil {
            guard let key else { break }
            pValues[column.name] =
                kind.isByTime
                ? timeParts.contains(column.name) || pair.isUsualOverTime(column, time: key) ? 1 : 0
                : pair.pValue(of: column, amongGroups: key)
        }
        (self.split, self.kind, self.breaks, self.pValues) = (split, kind, breaks, pValues)
    }

    /// Whether the split should be like training in every way.
    var isPlainlyRandom: Bool { kind == .random && breaks.isEmpty }

    /// Such as "by time ('date')".
    var description: String {
        switch kind {
        case .random: "at random"
        case .byGroup(let column): "by group ('\(column)')"
        case .byTime(let column, nil): "by time ('\(column)')"
        case .byTime(let column, let group?): "by time ('\(column)') within each '\(group)'"
        }
    }
}

extension PartitionedData {
    /// One for each split that has rows, apart from training.
    func splitDesigns() throws -> [SplitDesign] {
        guard splits.count > 1, splits[trainingSplit].rowCount > 0, !schema.hasSingleTags else { return [] }
        return try modelSample().result("split_designs") { sample in
            sample.otherSplits.map { SplitDesign(sample, split: $0) }
        }.get()
    }

    /// The column by whose groups all other splits are separated from training, if there is one.
    func splittingGroup() throws -> String? {
        let kinds = try splitDesigns().map(\.kind)
        guard case .byGroup(let column) = kinds.first, kinds.allSatisfy({ $0 == kinds[0] }) else { return nil }
        return column
    }
}

extension [SplitDesign] {
    /// Nil for a comparison with the reference.
    subscript(pair: DriftPair) -> SplitDesign? { pair.baseSplit == nil ? nil : self[split: pair.otherSplit] }

    subscript(split split: Int) -> SplitDesign? { first { $0.split == split } }
}

extension SplitDesign? {
    /// The verdict on a shift of that size. The world changes over time, so there it is at most a warning.
    func limiting(_ verdict: Verdict) -> Verdict { self?.kind.isByTime == true ? Swift.min(verdict, .warn) : verdict }

    /// What to do about a shift between the splits.
    var adviceOnShift: Message {
        switch self?.kind {
        case .byTime: "If the world has changed, so will the model's scores: watch them over time, and retrain often."
        case .byGroup: "If the groups were not dealt out at random, deal them out again, or break scores down by group."
        case .random, nil: "If the shift is not intended, split again or collect training data that matches production."
        }
    }
}

extension ColumnBreak {
    /// Returns the failure of a column that has this break between training and a split.
    func finding(of column: String, in split: Int, _ data: PartitionedData) -> Finding {
        let (own, training) = (data.splits[split].name, data.splits[data.trainingSplit].name)
        guard case .scale(let factor) = self else {
            return Finding(
                verdict: .fail, column: column, splits: [training, own], kind: "empty", size: .whole,
                statement: "'\(column)' is nearly empty in \(own), but filled in \(training)",
                advice:
                    "Find out where \(own) lost '\(column)'. If it is unknown when the model predicts, do not train on it.",
                tier: .defect, requiresKind: true)
        }
        return Finding(
            verdict: .fail, column: column, splits: [training, own], kind: "scale", size: .whole,
            statement: Self.statement(of: column, scaledBy: factor ?? 1, in: own, from: training),
            advice: "Check whether '\(column)' has the same unit and meaning in both.", tier: .defect)
    }

    private static func statement(of column: String, scaledBy factor: Double, in split: String, from training: String)
        -> Message
    {
        if factor >= 1.5 {
            return
                "'\(column)' is on another scale in \(split) than in \(training): "
                + "about \(decimal: factor, 1) times as large"
        }
        if factor <= 1 / 1.5 {
            return
                "'\(column)' is on another scale in \(split) than in \(training): "
                + "about \(decimal: 1 / factor, 1) times smaller"
        }
        return "'\(column)' is on another scale in \(split) than in \(training)"
    }
}
