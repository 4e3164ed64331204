import LabelServices
import LabelStore
import QuorumCore

/// A project's progress over time, its pace and its estimated finish.
struct TimelineJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Timeline"
    private static let maxSpanOfMoments = Duration.seconds(60 * 3600)

    struct Day: Codable, Sendable {
        /// The day.
        let date: CalendarDate
        /// The number of tasks that got their label on it.
        let settled: Int
    }

    struct Moment: Codable, Sendable {
        /// The start of a minute or a quarter of an hour.
        let at: DateTime
        /// The number of tasks that got their label in it.
        let settled: Int
    }

    struct Finish: Codable, Sendable {
        /// The last day at the current pace.
        let expected: CalendarDate
        /// The earliest likely day.
        let earliest: CalendarDate
        /// The latest likely day. null if the pace is too uneven to say.
        @Nullable var latest: CalendarDate?
    }

    /// The current day in the requested time zone.
    let today: CalendarDate
    /// The current time.
    let now: DateTime
    /// When the first answer or label was given, to the nearest of the `moments`. null before that.
    @Nullable var startedAt: DateTime?
    /// The number of tasks by state, without gold tasks.
    let tasks: [String: Int]
    /// The days on which the tasks that are now settled got their labels, oldest first.
    let days: [Day]
    /// The same in finer steps, or null once the last label is more than 60 hours from the start.
    @Nullable var moments: [Moment]?
    /// The length of those steps: 1 minute within the first hour, and then 15.
    @Nullable var momentMinutes: Int?
    /// The tasks that people settled per day in the last seven days.
    @Nullable var pace: Double?
    /// The same for the seven days before.
    @Nullable var previousPace: Double?
    /// When all tasks will be settled. null if they are, or if there is too little to go on.
    @Nullable var finish: Finish?
    /// The annotators, and the other members who have answered, unless they are paused.
    let workers: Int
    /// The tasks that need an answer which none of the workers can give, out of the 500 that have waited longest.
    let stuckTasks: Int
    /// The open tasks that are flagged as private, and are served to nobody until an expert decides.
    let withheldTasks: Int
    /// How many of the settled tasks have their label from a model.
    let modelLabels: Int

    init(_ timeline: ProjectTimeline, in calendar: LocalDays, now: Timestamp) {
        var settled: [Int64: Int] = [:]
        for period in timeline.periods { settled[calendar.day(of: period.start), default: 0] += period.settled }
        today = CalendarDate(day: calendar.day(of: now))
        tasks = ProgressJSON.counts(timeline.tasks)
        days = settled.sorted { $0.key < $1.key }.map { Day(date: CalendarDate(day: $0.key), settled: $0.value) }
        modelLabels = timeline.modelLabels
        workers = timeline.workers
        stuckTasks = timeline.stuckTasks
        withheldTasks = timeline.withheldTasks
        self.now = now.dateTime
        startedAt = timeline.start?.dateTime
        if let minutes = timeline.minutes {
            (moments, momentMinutes) = (minutes.map { Moment(at: $0.start.dateTime, settled: $0.settled) }, 1)
        } else if let start = timeline.start, let last = timeline.periods.last,
            last.start <= start.advanced(by: Self.maxSpanOfMoments)
        {
            (moments, momentMinutes) = (timeline.periods.map { Moment(at: $0.start.dateTime, settled: $0.settled) }, 15)
        }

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
