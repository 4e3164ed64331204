import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// Progress over time, and what each person did.
struct PlanningController: Controller {
    let tag = APITag.projects
    let planning: PlanningService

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
            return TimelineJSON(try await planning.timeline(of: context.project), in: calendar, now: .now)
        }

        Endpoint(
            .get, "projects/:project/activity", name: "get_activity",
            summary: "Get each person's answers per day, who needs a look, and what people disagree on",
            access: .member(.results, scopes: [.read]),
            query: [timeZone, days],
            response: .json(ActivityJSON.self)
        ) { request, context in
            let calendar = try LocalDays(timeZone: request[timeZone])
            return ActivityJSON(try await planning.activity(in: context.project, lastDays: request[days], of: calendar))
        }
    }
}
