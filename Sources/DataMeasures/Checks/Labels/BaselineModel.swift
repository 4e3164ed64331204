internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// `labels.baseline`: trains a simple model, and reports a split in which it learns nothing, or that names its classes
/// differently than training does.
struct BaselineModel: Check {
    let id = "labels.baseline"
    let title = "Baseline model"
    let approach = CheckApproach.estimate
    let problemTitle = "Labels that do not fit the inputs"
    let needs: [MissingInput] = [.label]
    let traits: Set<CheckTrait> = [.readsLabels, .flagsDoubts, .judgesLabels]
    let advice = "Read some examples with their labels, and compare how the splits name their classes."

    static let failZ = Threshold(
        "labels.baseline.swapped_z_fail", 4,
        "z-score of a split's better fit after renaming its classes at which the check fails")
    var thresholds: [Threshold] { [Self.failZ] }

    /// A model has learned nothing if its predictions correlate with the labels by less than this, at the upper end of
    /// the 95 % interval.
    private static let minCorrelation = 0.15
    /// With fewer rows, a simple model often learns nothing from sound labels.
    private static let minRowsToJudge = 400
    /// A model with a lower correlation may mistake a change of topic for swapped classes, so it only warns.
    private static let minCorrelationToFail = 0.25
    private static let minSplitRows = 30

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        return try data.modelSample().result(id, measure).get()
    }

    private func measure(_ sample: ModelSample) -> CheckOutcome {
        guard let rows = sample.baselineRows, let label = sample.label else {
            return .skipped(
                "it takes texts or feature columns, and 100 rows with one number or one of up to 200 classes")
        }
        let baseline = sample.baseline()
        let heldOut = baseline.crossValidate(rows, threads: sample.threads)
        let fit = heldOut.fit
        var swappedRows: [[Int]] = []
        var findings = sample.otherSplits.compactMap { split -> Finding? in
            let own = sample.labeledRows(of: split)
            guard own.count >= Self.minSplitRows, Set(own.map { label.codes[$0] }).count > 1 else { return nil }
            let training = sample.data.trainingSplit
            if heldOut.areNearChance, heldOut.lackTheFit(of: baseline.crossValidate(own, threads: sample.threads)) {
                return unrelated(in: training, unlike: split, sample)
            }
            guard fit.z >= 2 else { return nil }
            let predicted = baseline.predict(own, from: rows)
            if label.numbers == nil, let swapped = SwappedClasses(predicted, training: heldOut),
                swapped.z >= sample.data[Self.failZ]
            {
                swappedRows.append(swapped.rows)
                return makeFinding(swapped, in: split, sample, isCertain: fit.correlation >= Self.minCorrelationToFail)
            }
            // A model may well fail on other people or at other times.
            return predicted.lackTheFit(of: heldOut) && SplitDesign(sample, split: split).isPlainlyRandom
                ? unrelated(in: split, unlike: training, sample) : nil
        }
        if heldOut.areNearChance {
            findings = [findings.first ?? learnsNothing(fit, sample, rows)].compactMap { $0 }
            swappedRows = Array(swappedRows.prefix(findings.count { $0.kind == "swapped" }))
        }
        let reason = FlaggedRow.Reason("swapped", column: label.name)
        var measurement = Measurement(
            listing: findings,
            overview: "the predictions of a linear model correlate with '\(label.name)' at "
                + Wording.decimal(fit.correlation, 2),
            exampleLimit: sample.data.settings.exampleLimit, addsUp: true,
            rows: swappedRows.isEmpty ? nil : { swappedRows.flatMap { sample.flagged($0, reason, areSurplus: false) } })
        measurement.caveats = ModelSample.caveats(rows: rows.count, of: sample.available[sample.data.trainingSplit])
        measurement.values = [
            "rows": .integer(rows.count), "correlation": .number(fit.correlation), "z": .number(fit.z),
        ]
        if findings.allSatisfy({ $0.verdict == .warn || $0.kind == "unrelated" }) {
            measurement.possibleCauses = ["labels.alignment"]
        }
        return .measured(measurement)
    }

    private func learnsNothing(_ fit: (correlation: Double, z: Double), _ sample: ModelSample, _ rows: [Int])
        -> Finding?
    {
        // Words say nothing of how two texts relate, and neither they nor columns show what a picture does.
        let seesAllInputs = [.table, .text, .windows].contains(sample.data.schema.shape)
        let upperBound = max(0, fit.correlation) + 2 / Double(rows.count).squareRoot()
        guard seesAllInputs, rows.count >= Self.minRowsToJudge, fit.z < 3, upperBound < Self.minCorrelation,
            !Baseline.treesLearn(sample.label!, from: sample.features, rows: rows)
        else { return nil }
        let label = sample.label!.name
        let split = sample.data.splits[sample.data.trainingSplit].name
        return sample.data.finding(
            .warn, .whole, column: label, kind: "chance",
            statement: "a model of the inputs predicts '\(label)' in \(split) no better than chance",
            advice: "Read some rows to see whether '\(label)' belongs to them. Labels lose their rows when one of two "
                + "files is sorted, shuffled or filtered. If they are right, the inputs may lack what decides them.")
    }

    private func unrelated(in split: Int, unlike sound: Int, _ sample: ModelSample) -> Finding {
        let label = sample.label!.name
        let own = sample.data.splits[split].name
        let other = sample.data.splits[sound].name
        return sample.data.finding(
            .fail, .whole, in: [split], column: label, kind: "unrelated",
            statement:
                "a model of the inputs predicts '\(label)' well in \(other), but in \(own) hardly better than chance",
            advice: "Read some rows of \(own) to see whether '\(label)' belongs to them. Labels lose their rows when "
                + "one of two files is sorted, shuffled or filtered."
        ).with(values: ["split": .text(own)])
    }

    private func makeFinding(_ swapped: SwappedClasses, in split: Int, _ sample: ModelSample, isCertain: Bool)
        -> Finding
    {
        let data = sample.data
        let names = sample.classNames.map(Excerpt.of)
        let label = sample.label!.name
        let own = data.splits[split].name
        let training = data.splits[data.trainingSplit].name
        let pairs = swapped.resembled.prefix(4).map {
            Message("'\(subject: names[$0.given])' like '\(subject: names[$0.actual])'")
        }
        return data.finding(
            isCertain ? .fail : .warn, .whole, in: [split], column: label, kind: "swapped",
            statement: "classes of '\(label)' seem swapped: rows of \(own) look like another class in \(training) "
                + "(\(Message(series: pairs, of: swapped.resembled.count)))",
            advice: "Compare how \(own) and \(training) name or number their classes, and give both the same mapping."
        ).with(
            examples: swapped.rows.prefix(data.settings.exampleLimit).map { .object(sample.example($0)) },
            values: [
                "split": .text(own), "z": .number(swapped.z),
                "classes": .list(
                    swapped.resembled.map { ["given": .text(names[$0.given]), "like": .text(names[$0.actual])] }),
            ])
    }
}
