import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords
import Statistics

/// Finds the people whose work needs a look.
///
/// Each rule tests the favourable end of a 95% interval, so that a few unlucky answers raise no alarm. People are
/// compared with the median of the others, which one more outlier does not move.
struct ConcernFinder {
    /// A measure of one person's work and the number of answers behind it.
    private typealias Measure = (value: Double?, answers: Int)

    private static let minAnswers = 10
    private static let minOthers = 2
    /// How far agreement must lie below that of the others.
    private static let agreementMargin = 0.1
    /// How many times faster than the others somebody must be.
    private static let speedFactor = 3.0
    /// The accuracy expected on gold tasks if the project sets none.
    private static let defaultGoldAccuracy = 0.7
    /// How long others must have gone on answering. Measured against their answers, so holidays do not count.
    private static let maxAbsence: Duration = .seconds(4 * 86_400)

    let project: Project
    let profiles: [WorkProfile]
    let hasOpenTasks: Bool

    /// Each person's concerns, the most serious first.
    var concerns: [UserID: [Concern]] {
        let agreement = { (profile: WorkProfile) -> Measure in (profile.agreement.share, profile.agreement.compared) }
        let speed = { (profile: WorkProfile) -> Measure in (profile.medianSeconds, profile.seconds.count) }
        let gold = { (profile: WorkProfile) -> Measure in (profile.gold.share, profile.gold.compared) }
        let hasty = find(.fasterThanRecording, by: speed, where: answersBeforeTheEnd)
        let fast = find(.fasterThanOthers, by: speed) { profile in
            guard hasty[profile.person.id] == nil, let usual = median(of: speed, without: profile) else { return false }
            return Self.isMajority(MatchCounts(profile.seconds.map { $0 < usual / Self.speedFactor }))
        }
        let disagreeing = find(.lowAgreement, by: agreement) { profile in
            guard let usual = median(of: agreement, without: profile) else { return false }
            return Self.isBelow(usual - Self.agreementMargin, profile.agreement)
        }
        let failing = find(.failsGold, by: gold) { profile in
            Self.isBelow(
                project.gold.minAccuracy ?? expectedGoldAccuracy(others: median(of: gold, without: profile)),
                profile.gold)
        }
        var concerns: [UserID: [Concern]] = [:]
        for profile in profiles {
            let id = profile.person.id
            let paused = profile.pause.map { Concern(code: .paused, since: $0.createdAt.dateTime) }
            concerns[id] = [paused, failing[id], disagreeing[id], hasty[id], fast[id], stopped(profile)].compactMap {
                $0
            }
        }
        return concerns
    }

    /// One slip fails a whole form, so less is expected of several questions, unless the others show that more is usual.
    private func expectedGoldAccuracy(others usual: Double?) -> Double {
        let floor = project.questions.filter(\.isVoted).reduce(1.0) { share, _ in share * Self.defaultGoldAccuracy }
        return min(Self.defaultGoldAccuracy, max(floor, (usual ?? 0) - Self.agreementMargin))
    }

    /// Applies a rule to everybody who has enough answers for it.
    private func find(
        _ code: Concern.Code, by measure: (WorkProfile) -> Measure, where applies: (WorkProfile) -> Bool
    ) -> [UserID: Concern] {
        var (found, usual): ([WorkProfile], [Double]) = ([], [])
        for profile in profiles where measure(profile).answers >= Self.minAnswers {
            if applies(profile) {
                found.append(profile)
            } else if let value = measure(profile).value {
                usual.append(value)
            }
        }
        let others = usual.min().flatMap { low in usual.max().map { Concern.Range(low: low, high: $0) } }
        return Dictionary(
            uniqueKeysWithValues: found.map { profile in
                let (value, answers) = measure(profile)
                return (profile.person.id, Concern(code: code, value: value, answers: answers, others: others))
            })
    }

    private func median(of measure: (WorkProfile) -> Measure, without profile: WorkProfile) -> Double? {
        let values = profiles.filter { $0.person.id != profile.person.id }.map(measure)
            .filter { $0.answers >= Self.minAnswers }.compactMap(\.value)
        return values.count >= Self.minOthers ? values.median : nil
    }

    /// A transcript needs the whole recording. Other questions may not, so there it counts only if it is unusual.
    private func answersBeforeTheEnd(_ profile: WorkProfile) -> Bool {
        guard Self.isMajority(profile.hasty) else { return false }
        if project.questions.contains(where: { $0.kind == .transcription && $0.when.isEmpty && !$0.isOptional }) {
            return true
        }
        return median(of: { ($0.hasty.share, $0.hasty.compared) }, without: profile).map { $0 < 0.5 } ?? false
    }

    /// Only annotators are expected to answer regularly.
    private func stopped(_ profile: WorkProfile) -> Concern? {
        guard hasOpenTasks, profile.role == .annotator, profile.pause == nil, let last = profile.lastAnswerAt,
            let latest = profiles.compactMap(\.lastAnswerAt).max(), last.advanced(by: Self.maxAbsence) < latest
        else { return nil }
        return Concern(code: .stopped, since: last.dateTime)
    }

    private static func isMajority(_ counts: MatchCounts) -> Bool { counts.interval.map { $0.low > 0.5 } ?? false }

    private static func isBelow(_ share: Double, _ counts: MatchCounts) -> Bool {
        counts.interval.map { $0.high < share } ?? false
    }
}
