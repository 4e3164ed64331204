internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `leakage.target`: finds single columns whose values or missingness predict the label.
///
/// A decision tree is cross-validated on each column of the training split. The five folds are assigned by row hash, so
/// row order does not matter. Categories are target-encoded within the training folds, and numbers that repeat are also
/// tried as categories (`NumericCategories`). High-cardinality columns also contribute their most predictive word or
/// name part, such as a directory in a path. Identifiers are left to `leakage.index`, and continuous labels to
/// `NumericTarget`.
///
/// - The check fails if the lower 95 % Wilson bound of the accuracy reaches 0.95 and the feature removes at least half
///   of the majority-class baseline's errors.
/// - It warns if a non-numeric feature determines a class, if any has high predictive power
///   (`TargetFeature.isSuspect`), or if a column predicts much worse in another split (`PredictivePowerDrop`).
///
/// At most 100,000 labeled rows are sampled, by hash, and the accuracy interval reflects the sampling error. Candidate
/// words are chosen from at most 256 MiB of text and evaluated on all sampled rows.
struct TargetLeakage: Check {
    let id = "leakage.target"
    let title = "Label leakage"
    let approach = CheckApproach.estimate
    let problemTitle = "A column that gives the label away"
    let needs: [MissingInput] = [.label]
    let traits: Set<CheckTrait> = [.readsLabels]
    let advice = "Check whether it is known before the label is. If not, do not train on it."

    static let warnPower = Threshold(
        "leakage.target.pps_warn", 0.7,
        "predictive power score of a single column at which the check warns; legitimate features rarely reach it",
        isPerColumn: true)
    static let warnPowerDrop = Threshold(
        "leakage.target.pps_difference_warn", 0.2,
        "drop in a column's predictive power score from training to another split at which the check warns; "
            + "it suggests an artefact of data collection", isPerColumn: true)
    var thresholds: [Threshold] { [Self.warnPower, Self.warnPowerDrop] }

    static let folds = 5
    private static let maxRows = 100_000
    private static let maxClasses = 50
    private static let minRows = 50
    static let maxListed = 50
    private static let tooFewRows = "there are fewer than \(minRows) labeled rows"

    /// The advice of every finding.
    static var remedy: Message {
        "Check when this column is filled in. Do not train on information that is unavailable at prediction time. If "
            + "it names a person or a source with several rows, split by it (\(option: .group))."
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let label = data.labelColumn!
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        let train = data.trainingSplit
        let split = data.splits[train]
        guard data.hasLabels(train) else { return .skipped("split '\(split.name)' has no labels to train on") }
        try data.startEarly { try data.sampleInPlace(from: .rows(of: train), limit: Self.maxRows) }
        let withLabel = data.valueCounts(label).reduce("\(id).with_label") { $0.counts[train].reduce(0, +) }
        let kind = try data.labelKind()!
        guard kind.isContinuous || (2...Self.maxClasses).contains(kind.count) else {
            return .skipped(
                try withLabel.get() < Self.minRows
                    ? Self.tooFewRows
                    : "there \(kind.count == 1 ? "is" : "are") \(Wording.count(kind.count, "label")); 2 to "
                        + "\(Self.maxClasses) are needed, or numbers")
        }
        let (group, classes) = try together(data.splittingGroup) { kind.isContinuous ? nil : try LabelClasses(data) }
        let model: any TargetModel =
            classes.map { ClassTarget($0, group: group) } ?? NumericTarget(label: label, group: group)
        let labeled =
            kind.isContinuous
            ? try data.parts.reduce("\(id).labeled") { model.labeledRows(in: $0, split: train).count { $0 } }.get()
            : try withLabel.get()
        guard labeled >= Self.minRows else { return .skipped(Self.tooFewRows) }
        let population: Population =
            labeled == split.rowCount
            ? .rows(of: train) : .rows(of: train, named: id) { model.labeledRows(in: $0, split: train) }
        let outcome = try data.sample(id, from: [population], limit: Self.maxRows).result(id) {
            model.ranking(of: predictors(of: label, data), $0.data, rows: $0.rows[0])
        }.get()
        switch outcome {
        case .skipped(let reason): return .skipped(reason)
        case .ranked(let ranking): return .measured(try measurement(ranking, model, labeled: labeled, data))
        }
    }

    /// The columns that may leak the label.
    private func predictors(of label: String, _ data: PartitionedData) -> [String] {
        // The paths in class folders contain the label by design, and no model sees them.
        let listing = data.outline.account.rowsAreFiles ? data.roles.audio : nil
        let excluded = Set(
            ([data.roles.split, data.roles.id, listing] + data.roles.otherIDs).compactMap { $0?.column })
        let names = data.splits[data.trainingSplit].columnNames
        // A path stands for a picture that cannot be read.
        let parts =
            data.schema.input.filter { $0.role == .picture && !$0.hasContent && $0.reading == .pictures }
            .map(\.source) + (data.schema.hasInputText ? [data.schema.inputColumn!] : [])
        return parts
            + names.filter { name in
                name != label && data.isFeature(name) && data.hasColumn(name) && !excluded.contains(name)
                    && !data.roles.isProbability(name)
                    && !data.roles.containsLabel(name)
            }
    }

    private func measurement(
        _ ranking: TargetRanking, _ model: any TargetModel, labeled: Int, _ data: PartitionedData
    ) throws -> Measurement {
        let drops = try PredictivePowerDrop.all(ranking, model, data, maxRows: Self.maxRows)
        let largeDrops = drops.filter { $0.difference >= data[Self.warnPowerDrop, $0.feature] }
        let rows = min(labeled, Self.maxRows)
        let statesRanking = ranking.verdict > .pass || largeDrops.isEmpty
        return Measurement(
            findings: ranking.findings + largeDrops.map(\.finding), overview: ranking.overview,
            caveats: rows < labeled
                ? [Message("measured on a sample of \(count: rows) of \(count: labeled) rows")] : [],
            problemTitle: statesRanking ? nil : "A column that predicts the label better in training",
            values: [
                "label_kind": .text(model.labelKind), "features": ranking.features,
                "changes": PredictivePowerDrop.table.values(drops.prefix(Self.maxListed)),
                "rows": .integer(rows), "of_rows": .integer(labeled), "folds": .integer(Self.folds),
                "split": .text(data.splits[data.trainingSplit].name),
            ], figures: [ranking.figure])
    }

    /// - Parameter group: The column by which the data is split. A column that only tells the groups apart predicts
    ///   nothing about new ones, so each group is in one fold.
    static func folds(of rows: [Int], in split: Int, _ data: MeasuredData, group: String?) -> [Int] {
        if let group {
            let codes = ValueCodes([data.splits[split].table[group]!.rows(rows)]).ordered().codes[0]
            return codes.map { Int($0 + 1) % folds }
        }
        let hashes = data.rowHashes(split)
        // Spread duplicate rows across folds round-robin. If all copies shared a fold, the model that scores them would
        // never have seen their values.
        var occurrences: [UInt64: UInt64] = [:]
        return rows.map { row in
            let occurrence = occurrences[hashes[row], default: 0]
            occurrences[hashes[row]] = occurrence + 1
            return Int((hashes[row] % UInt64(folds) + occurrence) % UInt64(folds))
        }
    }
}
