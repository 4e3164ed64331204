internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
internal import Statistics
internal import TableIO

/// Implements `leakage.target` for class labels. Each class is a stratum.
struct ClassTarget: TargetModel {
    let labelKind = "category"
    private let classes: LabelClasses
    private let group: String?

    init(_ classes: LabelClasses, group: String?) { (self.classes, self.group) = (classes, group) }

    func labeledRows(in part: MeasuredData, split: Int) -> [Bool] {
        part.labelCodes!.codes[split].map { $0 >= 0 }
    }

    func strata(in part: MeasuredData, split: Int, _ ranking: TargetRanking) -> [Int32] {
        classes.codes(in: part, split: split)
    }

    func ranking(of names: [String], _ data: MeasuredData, rows: [Int]) -> TargetRanking.Outcome {
        let train = data.trainingSplit
        let split = data.splits[train]
        let (text, audio) = (data.roles.text?.column, data.roles.audio?.column)
        let usesAllTexts = rows.count == split.rowCount && text.map(names.contains) == true
        let extractor = extractor(
            data, train, rows, texts: usesAllTexts ? data.textSample([train], maxTexts: .max) : nil)
        let ranked = parallelMap(names.count, threads: data.settings.threads) { index in
            let name = names[index]
            return extractor.features(of: split.table[name]!, isText: name == text, isRecording: name == audio)
        }.flatMap { $0 }.sorted(by: TargetFeature.comesBefore)
        guard let best = ranked.first else { return .noColumn }
        let suspects = ranked.filter { $0.isSuspect(power: data[TargetLeakage.warnPower, $0.name], among: ranked) }
        let strong = ranked.filter {
            $0.kind == .value && ($0.power ?? 0) >= data[TargetLeakage.warnPowerDrop, $0.name]
        }
        // All features of a column make one finding, which describes the most telling feature.
        let telling = suspects.filter(\.isLeak) + suspects.filter { !$0.isLeak }
        let alarms = telling.map { feature in
            TargetRanking.finding(
                feature.name, power: feature.power, isLeak: feature.isLeak,
                statement: statement(telling.first { $0.name == feature.name }!))
        }
        return .ranked(
            TargetRanking(
                findings: alarms
                    + strong.compactMap {
                        TargetRanking.nearFinding($0.name, power: $0.power, statement: statement($0), data)
                    },
                overview: "no column leaks the label; the best, '\(best.name)', predicts "
                    + "\(Wording.percent(best.quality.accuracy)) of the labels",
                features: table.values(ranked.prefix(TargetLeakage.maxListed)),
                figure: table.figure("Predictive power of each column", ranked.prefix(20)),
                strongColumns: strong.map(\.name), strataCount: classes.count))
    }

    func powers(of names: [String], _ data: MeasuredData, split: Int, rows: [Int]) -> [Double?] {
        let extractor = extractor(data, split, rows)
        let columns = names.map { data.splits[split].table[$0]! }
        return parallelMap(columns.count, threads: data.settings.threads) { index in
            extractor.features(of: columns[index], isText: false, isRecording: false).first { $0.kind == .value }?.power
        }
    }

    private func extractor(
        _ data: MeasuredData, _ split: Int, _ sampled: [Int], texts: TextSample? = nil
    ) -> TargetFeatureExtractor {
        let (rows, codes) = (sampled.sorted(), classes.codes(in: data, split: split))
        let validation = ClassificationCrossValidation(
            labels: rows.map { Int(codes[$0]) }, classes: classes.count,
            folds: TargetLeakage.folds(of: rows, in: split, data, group: group), foldCount: TargetLeakage.folds)
        return TargetFeatureExtractor(rows, validation, texts: texts)
    }

    private func statement(_ feature: TargetFeature) -> Message {
        let accuracy = Message("\(feature.description) predicts \(percent: feature.quality.accuracy) of the labels")
        let labels = feature.quality.nearlyPerfectClasses.map { classes.names[$0] }
        guard !labels.isEmpty else { return accuracy }
        return "\(accuracy), and is almost always right about \(subjects: labels)"
    }

    private var table: FindingTable<TargetFeature> {
        func label(_ code: Int) -> ReportValue { .text(Excerpt.of(classes.names[code])) }
        return [
            .text("feature", heading: "Column") { $0.name },
            .text("kind", heading: "Feature") { $0.kind.rawValue },
            .text("token", heading: "Token") { $0.token?.reported },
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
