import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// How one person has worked lately.
struct WorkProfile: Sendable {
    let person: RecentWork.Person
    /// nil if they are not a member.
    let role: ProjectRole?
    let pause: Pause?
    /// The scores of their latest answers against the labels of the tasks that are settled.
    let agreement: MatchCounts
    let gold: MatchCounts
    /// The time that each of their latest answers took.
    let seconds: [Double]
    let medianSeconds: Double?
    /// Of their timed answers to recordings, those that took less time than the recording lasts.
    let hasty: MatchCounts

    var lastAnswerAt: Timestamp? { person.latest.last?.evaluated.submittedAt }

    init(_ person: RecentWork.Person, role: ProjectRole?, pause: Pause?, question: any Question) {
        var (agreement, hasty, seconds) = (MatchCounts(), MatchCounts(), [Double]())
        var timer = AnswerTimer()
        for answer in person.latest {
            agreement.add(
                score: LabelComparison(
                    answer.evaluated.key, label: answer.evaluated.label, by: question, hasWords: false)?.score)
            guard let elapsed = timer.seconds(for: answer.evaluated) else { continue }
            seconds.append(elapsed)
            if let length = answer.recordingSeconds { hasty.add(elapsed < length) }
        }
        self.person = person
        self.role = role
        self.pause = pause
        self.agreement = agreement
        self.gold = MatchCounts(person.gold)
        self.seconds = seconds
        self.medianSeconds = seconds.median
        self.hasty = hasty
    }
}
