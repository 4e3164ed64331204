import Consensus
import LabelServices
import LabelStore
import QuorumCore

/// Reports how a project and its people are getting on. Nothing here reads more than a sample of the answers.
struct PlanningService: Sendable {
    struct Activity: Sendable {
        let days: ClosedRange<Int64>
        let work: RecentWork
        let names: UserNames
        let profiles: [WorkProfile]
        let concerns: [UserID: [Concern]]
        let disagreements: [Disagreements.Pair]
    }

    let store: LabelStore

    func timeline(of project: ProjectID) async throws -> ProjectTimeline {
        try await store.statistics.timeline(of: project)
    }

    func activity(in id: ProjectID, lastDays count: Int, of calendar: LocalDays) async throws -> Activity {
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
            let match = AnswerMatch(project.policy)
            let profiles = work.people.map { WorkProfile($0, role: roles[$0.id], pause: pauses[$0.id], match: match) }
            return Activity(
                days: days, work: work, names: names, profiles: profiles,
                concerns: ConcernFinder(project: project, profiles: profiles, hasOpenTasks: hasOpenTasks).concerns,
                disagreements: Disagreements(project: project).pairs(in: work.votes))
        }
    }
}
