internal import CoreAlgorithms
internal import QuorumCore
internal import Scoring
internal import Statistics

extension Evaluation {
    enum Subset: String, CaseIterable {
        case all
        case notLeaked = "not_leaked"
        case leaked
        case newGroups = "new_groups"
        case withoutRunaways = "without_runaways"
    }

    typealias Outcome = TrainingResult.Outcome

    struct Score: Sendable {
        let subset: Subset
        let rows: Int
        let metric: ScoreMetric
        let model: String
        let estimate: BootstrapEstimate
        /// The difference from the first model, and its p-value, adjusted for the number of models.
        let change: (estimate: BootstrapEstimate, p: Double)?
        /// The number of errors of the first model and of this one.
        let errors: (baseline: Int, own: Int)

        /// The direction of a word error rate that has multiplied without a significant difference.
        var leaning: Outcome? { metric == .wer ? outcome?.leaning(from: errors.baseline, to: errors.own) : nil }

        var outcome: Outcome? {
            guard let change else { return nil }
            guard change.p < significance, let difference = change.estimate.value else { return .unclear }
            return (difference < 0) == metric.isErrorRate ? .better : .worse
        }
    }

    struct SliceScore {
        let slice: EvaluatedRows.Slice
        let model: Int
        let value: Double?
        var baseline: Double?
        /// The p-value of being worse than the first model, adjusted for all slices and models.
        var p: Double?

        var isWorse: Bool { p ?? 1 < significance }
    }

    static let minSliceRows = 5
    private static let significance = 0.05

    /// The models that slices and examples are about: all but the baseline, or the only one.
    var candidates: Range<Int> { min(1, models.count - 1)..<models.count }

    /// Whether the answers are texts that write down speech, and do not respond to another text.
    var areTranscripts: Bool {
        let hasInputText = roles.text.map { $0.column != truth.column.name } ?? false
        return truth.kind == .text && (roles.audio != nil || !hasInputText)
    }

    /// Whether transcripts are compared clip by clip, because no difference between so few groups is significant.
    func comparesClips(_ members: [Int]) -> Bool {
        areTranscripts && models.count > 1 && !roles.groups.isEmpty && evaluated.hasTooFewGroups(among: members)
    }

    /// What intervals and tests draw.
    func units(of members: [Int]) -> [[Int]] {
        comparesClips(members) ? members.map { [$0] } : evaluated.units(of: members)
    }

    func score(_ subset: Subset) -> [Score] {
        let members = members(of: subset)
        guard !members.isEmpty else { return [] }
        let units = units(of: members)
        let metrics = truth.metrics
        let names = models.map(\.name)
        let answers = models.map(\.scored)
        let errors = models.indices.map { errorCount(in: members, model: $0) }
        return parallelMap(metrics.count, threads: settings.threads) { index -> [Score] in
            let tallies = answers.map { $0[metrics[index]].merging(units) }
            let estimates = tallies.map { $0.bootstrap() }
            let p = BenjaminiHochberg.adjusted(tallies.dropFirst().map { $0.chanceOfDifference(from: tallies[0]) })
            return estimates.enumerated().map { model, estimate in
                Score(
                    subset: subset, rows: members.count, metric: metrics[index], model: names[model],
                    estimate: estimate, change: model == 0 ? nil : (estimate - estimates[0], p[model - 1]),
                    errors: (errors[0], errors[model]))
            }
        }.flatMap { $0 }
    }

    func errorCount(in members: [Int], model: Int) -> Int { members.reduce(0) { $0 + models[model].scored.errors[$1] } }

    /// Returns the worst first: by their change, or by their score if there is one model.
    func score(_ slices: [EvaluatedRows.Slice]) -> [SliceScore] {
        let metric = truth.decisiveMetric
        var scores = slices.filter { $0.members.count >= Self.minSliceRows }.flatMap { slice in
            let units = evaluated.units(of: slice.members)
            let baseline = models[0].scored[metric].merging(units)
            return candidates.map { model -> SliceScore in
                guard model > 0 else { return SliceScore(slice: slice, model: 0, value: baseline.value) }
                let own = models[model].scored[metric].merging(units)
                let p = metric.isErrorRate ? own.chanceOfExceeding(baseline) : baseline.chanceOfExceeding(own)
                return SliceScore(slice: slice, model: model, value: own.value, baseline: baseline.value, p: p)
            }
        }
        for (index, p) in BenjaminiHochberg.adjusted(scores.compactMap(\.p)).enumerated() { scores[index].p = p }
        func loss(_ score: SliceScore) -> Double {
            score.value.map { ($0 - (score.baseline ?? 0)) * (metric.isErrorRate ? 1 : -1) } ?? -.infinity
        }
        return scores.sorted { loss($0) > loss($1) }
    }

    /// The members in which a model makes the most errors beyond those of the baseline.
    func worst(of members: some Sequence<Int>, model: Int) -> [Int] {
        func added(_ member: Int) -> Int {
            models[model].scored.errors[member] - (model == 0 ? 0 : models[0].scored.errors[member])
        }
        return Array(members.filter { added($0) > 0 }.sorted { added($0) > added($1) }.prefix(settings.exampleLimit))
    }

    /// Empty if the subset would only repeat another.
    func members(of subset: Subset) -> [Int] {
        let rows = evaluated.rows
        let clean = rows.indices.filter { !leaks.copies.contains(rows[$0]) }
        switch subset {
        case .all: return Array(rows.indices)
        case .notLeaked: return clean.count < rows.count ? clean : []
        case .leaked: return rows.indices.filter { leaks.copies.contains(rows[$0]) }
        case .newGroups:
            let new = clean.filter { !leaks.inSharedGroups.contains(rows[$0]) }
            return new.count < clean.count ? new : []
        case .withoutRunaways:
            let excluded = Set(runaways.joined())
            let sound = clean.filter { !excluded.contains($0) }
            return sound.count < clean.count ? sound : []
        }
    }
}
