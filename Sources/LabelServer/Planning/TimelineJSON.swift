import LabelServices
import LabelStore
import QuorumCore

/// A project's progress over time, its pace and its estimated finish.
struct TimelineJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Timeline"

    struct Day: Codable, Sendable {
        let date: CalendarDate
        let settled: Int
    }

    struct Finish: Codable, Sendable {
        let expected: CalendarDate
        let earliest: CalendarDate
        /// null if the pace is too uneven to say.
        @Nullable var latest: CalendarDate?
    }

    let today: CalendarDate
    /// By state, without gold tasks.
    let tasks: [String: Int]
    /// The days on which the tasks that are now settled got their labels, oldest first.
    let days: [Day]
    /// The tasks that people settled per day in the last seven days, and in the seven before.
    @Nullable var pace: Double?
    @Nullable var previousPace: Double?
    /// null if everything is settled, or if there is too little to go on.
    @Nullable var finish: Finish?
    /// The annotators, and the other members who have answered, unless they are paused.
    let workers: Int
    /// The tasks that need an answer which none of the workers can give, out of the 500 that have waited longest.
    let stuckTasks: Int

    init(_ timeline: ProjectTimeline, in calendar: LocalDays, now: Timestamp) {
        var settled: [Int64: Int] = [:]
        for period in timeline.periods { settled[calendar.day(of: period.start), default: 0] += period.settled }
        today = CalendarDate(day: calendar.day(of: now))
        tasks = ProgressJSON.counts(timeline.tasks)
        days = settled.sorted { $0.key < $1.key }.map { Day(date: CalendarDate(day: $0.key), settled: $0.value) }
        workers = timeline.workers
        stuckTasks = timeline.stuckTasks

        func date(in days: Double) -> CalendarDate {
            CalendarDate(day: calendar.day(of: now.advanced(by: .seconds(days * 86_400))))
        }
        let recent = Pace(timeline.periods, now: now)
        let remaining = timeline.tasks[.open, default: 0] + timeline.tasks[.contested, default: 0]
        pace = recent.thisWeek
        previousPace = recent.previousWeek
        finish = recent.forecast(remaining: remaining).map {
            Finish(expected: date(in: $0.expected), earliest: date(in: $0.earliest), latest: $0.latest.map(date))
        }
    }
}
