package import LabelStore
package import QuorumCore
import ServiceRecords

extension VersionService {
    /// What the person who froze a version should know about what it leaves out, and about its imported splits.
    ///
    /// - Parameter option: What the caller calls the option that keeps those splits.
    package func notes(
        on frozen: FreezeResult, frozenBy draft: VersionDraft, option: String
    ) async throws -> [Message] {
        let version = frozen.version
        let includesGold = draft.includeGold == true
        let filter = try draft.filter?.versionFilter()?.filter
        var notes = try await splitNotes(on: version, keepsSplits: draft.keepSplits == true, option: option)
        if let warning = version.testOrigin?.warning { notes.append(warning) }
        if version.testOrigin == .sample {
            notes.append("Validation and test are the random sample, so their sizes may differ from the ratios.")
        }
        let caveats = try await store.versions.versionHistory(of: version.project).caveats(of: version)
        let missing = caveats.sampleGaps.reduce(0) { $0 + $1.count }
        var lacksEvaluation = false
        if draft.keepSplits != true {
            lacksEvaluation = try await store.versions.lacksEvaluationForAcceptedLabels(version)
        }
        // Another seed helps only if the sample has its labels.
        let needsOtherSeed = lacksEvaluation && (missing == 0 || caveats.sampleGaps.contains { $0.reason == .train })
        if needsOtherSeed, draft.judge != nil {
            notes.append(
                "Validation and test are empty, because every group has a model's label; draw a sample of whole groups, "
                    + "have people label it, and freeze with another seed.")
        } else if needsOtherSeed {
            notes.append(
                "Validation and test are empty, because every group has a model's label; undo the acceptance, freeze "
                    + "with another seed to set groups aside, and accept an offer then.")
        } else if missing > 0, lacksEvaluation || version.testOrigin == .chosen {
            notes.append("Tasks of the sample that are not in validation and test: \(missing).")
            notes += caveats.sampleGaps.compactMap(Self.remedy)
        } else if version.testOrigin == .chosen, draft.keepSplits != true {
            notes.append(
                "For a representative test, have people label a random sample of at least "
                    + "\(2 * RandomSample.minLabels) tasks in whole groups, and freeze with another seed.")
        }
        notes += Self.notes(on: caveats) + (try await judgeNotes(on: frozen))
        if !caveats.dividesDuplicates { notes += Self.notes(on: frozen.divided) }
        let withheld = try await store.versions.withheldCount(
            in: version.project, matching: filter, includingGold: includesGold, judge: draft.judge)
        if withheld > 0 { notes.append("Tasks that were left out because they are flagged as private: \(withheld).") }
        let partial = try await includesGold ? store.versions.partialGoldCount(in: version.project) : 0
        guard partial > 0 else { return notes }
        return notes + ["Gold tasks that were left out because they do not answer every question: \(partial)."]
    }

    private func judgeNotes(on frozen: FreezeResult) async throws -> [Message] {
        guard let judge = try await store.versions.judge(of: frozen.version.id) else { return [] }
        var notes = [judge.evidence.warning].compactMap { $0 }
        if frozen.unjudged > 0 {
            notes.append("Unanswered tasks that were left out because they have no usable verdict: \(frozen.unjudged).")
        }
        let versions = try await store.models.judgeVersions(of: frozen.version.project)
        if let used = versions.first(where: { $0.model == judge.model }),
            let newest = versions.first(where: { $0.judge == used.judge }), newest != used
        {
            notes.append("The judge has newer instructions, whose verdicts are named \"\(newest.model)\".")
        }
        return notes
    }

    /// Why some drawn tasks are not in validation and test, and what brings them there.
    private static func remedy(for gap: SampleGap) -> Message? {
        switch gap.reason {
        case .train:
            "Those in train: \(gap.count). If the tasks have groups but the sample has single tasks, replace the "
                + "sample with one of whole groups. Groups also keep their earlier splits, so freeze with another "
                + "seed and without imported splits. Do not test a model that learned from an earlier version on the "
                + "new splits."
        case .undecided: "Those that wait for a label: \(gap.count). Have people label them, and freeze again."
        case .discarded: "Those that were discarded: \(gap.count). Undo that, or draw a new sample."
        case .deleted:
            "Those that were erased or cut again: \(gap.count). For a representative test, draw a new sample and "
                + "freeze with another seed."
        case .withheld, .replaced, .expired, .omitted: nil
        }
    }

    private static func notes(on caveats: VersionCaveats) -> [Message] {
        var notes: [Message] = []
        if caveats.omittedModelLabels > 0 {
            notes.append(
                "Tasks that were left out because they have a model's label and belong to validation or test: "
                    + "\(caveats.omittedModelLabels).")
        }
        if caveats.dividesDuplicates {
            notes.append(
                "Near duplicates connect so many groups that they cannot stay in one split; discard the copies that "
                    + "the report finds, and freeze again.")
        }
        return notes
    }

    private static func notes(on divided: DividedTexts) -> [Message] {
        var notes: [Message] = []
        if divided.placedApart > 0 {
            notes.append(
                "Tasks that share a text or a part of one across splits: \(divided.placedApart). Their groups already had "
                    + "different splits and keep them, so the quality gate may stop the export; discard the copies that "
                    + "the report finds, or freeze with another seed.")
        }
        if divided.hasAbandonedTies || divided.hasNearDuplicates {
            notes.append(
                "Some tasks share a text or a part of one across splits, because keeping them together would leave too "
                    + "little for training or testing; the version's report lists them.")
        }
        return notes
    }

    private func splitNotes(on version: DatasetVersion, keepsSplits: Bool, option: String) async throws -> [Message] {
        let found = try await store.versions.compareImportedSplits(of: version)
        let imported = found.counts.named.values.reduce(0, +)
        guard keepsSplits else {
            guard imported > 0 else { return [] }
            return [
                "The ratios decided the splits, although \(imported) of the examples came with one. That moved "
                    + "\(found.moved) of them; freeze with \(option) to keep the imported splits."
            ]
        }
        var notes: [Message] = []
        let others = version.exampleCount - version.erasedCount - imported
        if others > 0 {
            notes.append("Examples without an imported split follow their group or the ratios: \(others).")
        }
        if found.counts.other > 0 {
            notes.append(
                "Examples whose \"split\" is not train, validation or test are among them: \(found.counts.other).")
        }
        if found.moved > 0 {
            notes.append("Examples that left their imported split because they are tied to others: \(found.moved).")
        }
        if found.dividedGroups > 0 {
            notes.append(
                "Groups that the imported splits divide: \(found.dividedGroups). The quality gate will report them."
            )
        }
        return notes
    }
}
