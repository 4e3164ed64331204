import Consensus
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Progress over time, and what each person did. Nothing here reads more than a sample of the answers.
struct PlanningController: Controller {
    let tag = APITag.projects
    let store: LabelStore

    private let timeZone = QueryParameter.string("time_zone")
    private let days = QueryParameter.integer("days", in: 1...31, default: 14)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/timeline", name: "get_timeline",
            summary: "Get the tasks settled per day, the pace and the estimated finish",
            access: .member(.results, scopes: [.read]),
            query: [timeZone],
            response: .json(TimelineJSON.self)
        ) { request, context in
            let calendar = try LocalDays(timeZone: request[timeZone])
            let timeline = try await store.statistics.timeline(of: context.project, at: .now)
            return TimelineJSON(timeline, in: calendar, now: .now)
        }

        Endpoint(
            .get, "projects/:project/activity", name: "get_activity",
            summary: "Get each person's answers per day, who needs a look, and what people disagree on",
            access: .member(.results, scopes: [.read]),
            query: [timeZone, days],
            response: .json(ActivityJSON.self)
        ) { request, context in
            let calendar = try LocalDays(timeZone: request[timeZone])
            return try await activity(in: context.project, lastDays: request[days], of: calendar)
        }
    }

    private func activity(in id: ProjectID, lastDays count: Int, of calendar: LocalDays) async throws -> ActivityJSON {
        let project = try await store.projects.project(id)
        let today = calendar.day(of: .now)
        let days = (today - Int64(count) + 1)...today
        let work = try await store.statistics.recentWork(in: id, dayStarts: days.map(calendar.start))
        let roles = Dictionary(
            uniqueKeysWithValues: try await store.accounts.members(of: id).map { ($0.user, $0.role) })
        let pauses = Dictionary(
            uniqueKeysWithValues: try await store.labeling.pauses(in: id).map { ($0.annotator, $0) })
        let hasOpenTasks = try await store.statistics.hasOpenTasks(in: id)
        let names = try await store.accounts.userNames()
        return try await blocking {
            let question = project.question
            let profiles = work.people.map {
                WorkProfile($0, role: roles[$0.id], pause: pauses[$0.id], question: question)
            }
            let concerns = ConcernFinder(project: project, profiles: profiles, hasOpenTasks: hasOpenTasks).concerns
            let people = profiles.map { ActivityJSON.Person($0, names: names, concerns: concerns[$0.person.id] ?? []) }
            return ActivityJSON(
                days: days.map(CalendarDate.init(day:)),
                people: people.sorted { ($1.answers, $0.name) < ($0.answers, $1.name) },
                peopleCount: work.peopleCount, disagreements: Disagreements(project: project).pairs(in: work.votes),
                examinedTasks: Set(work.votes.map(\.task)).count)
        }
    }
}
