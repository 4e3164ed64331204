import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// What each person did by day, who needs a look, and what people disagree on.
struct ActivityJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Activity"

    struct Person: Codable, Sendable {
        let id: UserID
        let name: String
        let answers: Int
        /// The number of answers on each of `days`.
        let byDay: [Int]
        /// How their latest answers match the labels of the tasks that are settled.
        let agreement: QualityJSON.Share
        @Nullable var medianSeconds: Double?
        let concerns: [Concern]
    }

    /// Consecutive days, up to today.
    let days: [CalendarDate]
    /// The 100 people who answered most recently, those with the most answers first.
    let people: [Person]
    /// The number of people who have answered.
    let peopleCount: Int
    let disagreements: [Disagreements.Pair]
    /// The number of tasks examined for `disagreements`: the ones that were answered last.
    let examinedTasks: Int

    init(_ activity: PlanningService.Activity) {
        days = activity.days.map(CalendarDate.init(day:))
        people = activity.profiles.map { profile in
            let person = profile.person
            return Person(
                id: person.id, name: activity.names[person.id], answers: person.answerCount, byDay: person.answersByDay,
                agreement: QualityJSON.Share(profile.agreement), medianSeconds: profile.medianSeconds,
                concerns: activity.concerns[person.id] ?? [])
        }.sorted { ($1.answers, $0.name) < ($0.answers, $1.name) }
        peopleCount = activity.work.peopleCount
        disagreements = activity.disagreements
        examinedTasks = Set(activity.work.votes.map(\.task)).count
    }
}
