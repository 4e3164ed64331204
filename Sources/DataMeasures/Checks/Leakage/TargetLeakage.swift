internal import DatasetReader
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
/// - It warns if a non-numeric feature determines a class or has high predictive power (`TargetFeature.isSuspect`), or
///   if a column predicts much worse in another split (`PredictivePowerDrop`).
///
/// At most 100,000 labeled rows are sampled, by hash, and the accuracy interval reflects the sampling error. Candidate
/// words are chosen from at most 256 MiB of text and evaluated on all sampled rows.
struct TargetLeakage: InMemoryCheck {
    let id = "leakage.target"
    let title = "Label leakage"

    static let warnPower = Threshold(
        "leakage.target.pps_warn", 0.7,
        "predictive power score of a single column at which the check warns; legitimate features rarely reach it")
    static let warnPowerDrop = Threshold(
        "leakage.target.pps_difference_warn", 0.2,
        "drop in a column's predictive power score from training to another split at which the check warns; "
            + "it suggests an artefact of data collection")
    var thresholds: [Threshold] { [Self.warnPower, Self.warnPowerDrop] }

    static let folds = 5
    static let maxRows = 100_000
    static let maxClasses = 50
    static let minRows = 50
    static let maxListed = 50
    static let advice =
        "Check when this column is filled in. Do not train on information that is unavailable at prediction time."

    func measure(_ data: MeasuredData) -> Finding {
        guard let label = data.labelColumn, let values = data.labelCodes else {
            return .missingInput(.label)
        }
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        let train = data.trainingSplit
        let split = data.splits[train]
        guard data.hasLabels(train) else { return .skipped("split '\(split.name)' has no labels to train on") }
        let excluded = Set(([data.roles.split, data.roles.id] + data.roles.otherIDs).compactMap { $0?.column })
            .union(data.input.bookkeeping)
        let names = split.columnNames.filter { name in
            name != label && data.hasColumn(name) && !excluded.contains(name) && !data.roles.isProbability(name)
                && !data.roles.containsLabel(name)
        }
        if data.labelIsContinuous, let numbers = NumericTarget(data, label: label) {
            return numbers.measure(names)
        }
        // Sort the codes by value, so that they do not depend on row order.
        let codes = values.ordered()
        let labeled = Self.labeled(data, train, codes)
        guard labeled.count >= Self.minRows else {
            return .skipped("there are fewer than \(Self.minRows) labeled rows")
        }
        guard codes.count > 1, codes.count <= Self.maxClasses else {
            return .skipped(
                "there \(codes.count == 1 ? "is" : "are") \(Wording.count(codes.count, "label")); 2 to "
                    + "\(Self.maxClasses) are needed, or numbers")
        }
        let rows = labeled.prefix(Self.maxRows).sorted()
        let (text, audio) = (data.roles.text?.column, data.roles.audio?.column)
        let usesAllTexts = rows.count == split.rowCount && text.map { names.contains($0) && data.hasColumn($0) } == true
        let extractor = Self.extractor(
            data, train, rows, codes, texts: usesAllTexts ? data.textSample([train], maxTexts: .max) : nil)
        let found = parallelMap(names.count, threads: data.settings.threads) { index in
            let name = names[index]
            return extractor.features(of: split.table[name]!, isText: name == text, isRecording: name == audio)
        }.flatMap { $0 }
        guard !found.isEmpty else { return .skipped("there is no column that could predict the label") }
        let ranked = found.sorted(by: TargetFeature.comesBefore)
        let leaks = ranked.filter(\.isLeak)
        let suspects = ranked.filter { $0.isSuspect(power: data[Self.warnPower]) }
        let powerDrops = powerDrops(
            data, codes, ranked.filter { $0.kind == .value && ($0.power ?? 0) >= data[Self.warnPowerDrop] })
        let largeDrops = powerDrops.filter { $0.difference >= data[Self.warnPowerDrop] }
        let table = table(codes)
        return .measured(
            Measurement(
                verdict: !leaks.isEmpty ? .fail : suspects.isEmpty && largeDrops.isEmpty ? .pass : .warn,
                summary: summary(leaks.first ?? suspects.first ?? ranked[0], isSuspect: !suspects.isEmpty)
                    + (largeDrops.first.map(\.summarySuffix) ?? "")
                    + Wording.sampleSuffix(rows.count, of: labeled.count, "row"),
                advice: Self.advice,
                values: [
                    "label_kind": "category",
                    "features": table.values(ranked.prefix(Self.maxListed)),
                    "changes": PredictivePowerDrop.table.values(powerDrops.prefix(Self.maxListed)),
                    "rows": .integer(rows.count), "of_rows": .integer(labeled.count),
                    "folds": .integer(Self.folds), "split": .text(split.name),
                ],
                figures: [table.figure("Predictive power of each column", ranked.prefix(20))]))
    }

    /// Returns a split's labeled rows in canonical order, which is independent of the file's row order.
    private static func labeled(_ data: MeasuredData, _ split: Int, _ codes: ValueCodes) -> [Int] {
        data.canonicalOrder(split).lazy.map { Int($0) }.filter { codes.codes[split][$0] >= 0 }
    }

    private static func extractor(
        _ data: MeasuredData, _ split: Int, _ rows: [Int], _ codes: ValueCodes, texts: TextSample? = nil
    ) -> TargetFeatureExtractor {
        let validation = ClassificationCrossValidation(
            labels: rows.map { Int(codes.codes[split][$0]) }, classes: codes.count,
            folds: folds(data.rowHashes(split), rows), foldCount: folds)
        return TargetFeatureExtractor(rows, validation, texts: texts)
    }

    /// Compares the features' predictive power between training and each other split, stratified by label.
    private func powerDrops(_ data: MeasuredData, _ codes: ValueCodes, _ features: [TargetFeature])
        -> [PredictivePowerDrop]
    {
        guard !features.isEmpty, data.splits.count > 1 else { return [] }
        let labeled = data.splits.indices.map { split in
            Self.labeled(data, split, codes).map { (row: $0, stratum: Int(codes.codes[split][$0])) }
        }
        return PredictivePowerDrop.all(
            of: features.map(\.name), data, labeled, strata: codes.count, maxRows: Self.maxRows
        ) { split, rows in
            let extractor = Self.extractor(data, split, rows.sorted(), codes)
            let columns = features.map { data.splits[split].table[$0.name]! }
            return parallelMap(columns.count, threads: data.settings.threads) { index in
                extractor.features(of: columns[index], isText: false, isRecording: false).first { $0.kind == .value }?
                    .power
            }
        }
    }

    static func folds(_ hashes: [UInt64], _ rows: [Int]) -> [Int] {
        // Spread duplicate rows across folds round-robin. If all copies shared a fold, the model that scores them would
        // never have seen their values.
        var occurrences: [UInt64: UInt64] = [:]
        return rows.map { row in
            let occurrence = occurrences[hashes[row], default: 0]
            occurrences[hashes[row]] = occurrence + 1
            return Int((hashes[row] % UInt64(folds) + occurrence) % UInt64(folds))
        }
    }

    private func summary(_ worst: TargetFeature, isSuspect: Bool) -> String {
        let accuracy = "\(Wording.decimal(worst.quality.accuracy * 100, 1)) % of the labels"
        if !isSuspect { return "no column leaks the label; the best, '\(worst.name)', predicts \(accuracy)" }
        return "\(worst.description) predicts \(accuracy)"
            + (worst.quality.nearlyPerfectClasses.isEmpty
                ? ""
                : "; it predicts \(Wording.count(worst.quality.nearlyPerfectClasses.count, "label")) almost perfectly")
    }

    private func table(_ codes: ValueCodes) -> FindingTable<TargetFeature> {
        func label(_ code: Int) -> ReportValue { .text(Excerpt.of(codes.value(Int32(code)))) }
        return [
            .text("feature", heading: "Column") { $0.name },
            .text("kind", heading: "Feature") { $0.kind.rawValue },
            .text("token", heading: "Token") { $0.token },
            .number("accuracy", heading: "Accuracy") { $0.quality.accuracy },
            .number("auc", heading: "AUC") { $0.quality.auc },
            .number("nmi", heading: "Mutual information") { $0.quality.nmi },
            .number("pps", heading: "Predictive power") { $0.power },
            .number("baseline", heading: "Baseline accuracy") { $0.baseline },
            .proportion("accuracy_interval") { ($0.quality.correct, of: $0.rows) },
            .json("determined") { .list($0.quality.nearlyPerfectClasses.map(label)) },
        ]
    }
}
