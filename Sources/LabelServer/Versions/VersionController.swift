import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// What the list of versions leaves out unless it is asked for.
private enum UnlistedVersions: String, CaseIterable, Sendable {
    case snapshots
}

/// Dataset versions and background jobs.
struct VersionController: Controller {
    let tag = APITag.versions
    let store: LabelStore
    let versions: VersionService

    private let limit = QueryParameter.limit(max: 1000, default: 200)
    private let include = QueryParameter.choice("include", of: UnlistedVersions.self)
    private let since = QueryParameter.string("since")
    private let before = QueryParameter.before
    private let state = QueryParameter.choice("state", of: JobState.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/versions", name: "list_versions",
            summary: "List a project's dataset versions",
            access: .member(.results, scopes: [.read]),
            query: [include],
            response: .json([VersionJSON].self, under: "versions")
        ) { request, context in
            let history = try await store.versions.versionHistory(of: context.project)
            return try history.versions(withSnapshots: request[include] == .snapshots).map {
                VersionJSON($0, in: history)
            }
        }

        Endpoint(
            .post, "projects/:project/versions", name: "freeze_version",
            summary: "Freeze a dataset version",
            access: .member(.curate, scopes: [.manage]),
            body: .json(VersionDraft.self),
            response: .json(VersionJSON.self, status: .created)
        ) { _, context, draft in
            let frozen = try await versions.freeze(context.project, draft, by: context.user)
            return VersionJSON(
                frozen.version, in: try await store.versions.versionHistory(of: context.project),
                notes: try await versions.notes(
                    on: frozen, frozenBy: draft,
                    option: "keep_splits"))
        }

        Endpoint(
            .post, "projects/:project/version-preview", name: "preview_version",
            summary:
                "Count the rows and splits that freezing would give, and find the rows that would change their split",
            access: .member(.results, scopes: [.read]),
            query: [since],
            body: .json(VersionPreviewDraft.self),
            response: .json(VersionPreviewJSON.self)
        ) { request, context, body in
            let draft = body.version
            let (preview, kept, baseline) = try await versions.preview(
                context.project, draft, keeping: body.keep, since: request[since], for: context.user)
            let moved = (preview.comparison?.moves ?? []).prefix(VersionPreviewJSON.maxMovedTasks).map(\.task)
            let json = try await VersionPreviewJSON(
                preview, kept: kept, since: baseline, listed: store.review.contents(of: moved),
                form: store.projects.project(context.project).form)
            // That a task matches a filter can give its label away.
            if draft.filter != nil {
                try await store.review.recordViewing(
                    of: moved + (json.comparison?.copies ?? []), by: context.user.viewer)
            }
            return json
        }

        Endpoint(
            .get, "projects/:project/imported-splits", name: "count_imported_splits",
            summary: "Count the tasks that were imported with a split",
            access: .member(.results, scopes: [.read]),
            response: .json(ImportedSplitsJSON.self)
        ) { _, context in
            ImportedSplitsJSON(try await store.versions.importedSplits(in: context.project))
        }

        Endpoint(
            .post, "projects/:project/versions/:version/report", name: "measure_version",
            summary: "Start a job that creates a version's quality report",
            access: .member(.curate, scopes: [.manage]),
            response: .json(JobJSON.self, status: .accepted)
        ) { _, context in
            let (job, version) = try await versions.measure(
                context.pathParameter("version"), of: context.project, by: context.user)
            return try await store.jobs.json(of: job, version: version)
        }

        Endpoint(
            .get, "projects/:project/jobs", name: "list_jobs",
            summary: "List a project's jobs, newest first",
            access: .member(.results, scopes: [.read]),
            query: [before, limit, state],
            response: .json(JobPageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let page = try await versions.jobs(
                in: context.project, state: request[state], before: request[before], limit: limit)
            return JobPageJSON(jobs: try await store.jobs.json(of: page), next: page.last(ifFull: limit)?.0.id)
        }

        Endpoint(
            .get, "projects/:project/version-jobs", name: "list_version_jobs",
            summary: "List the latest job and the latest successful job of each report and export",
            access: .member(.results, scopes: [.read]),
            response: .json([JobJSON].self, under: "jobs")
        ) { _, context in
            try await store.jobs.json(of: versions.latestJobs(in: context.project))
        }

        Endpoint(
            .delete, "projects/:project/jobs/:job", name: "cancel_job",
            summary: "Cancel a job",
            access: .member(.curate, scopes: [.manage]),
            response: .json(JobJSON.self)
        ) { _, context in
            let (job, version) = try await versions.cancel(context.id("job"), of: context.project, by: context.user)
            return try await store.jobs.json(of: job, version: version)
        }
    }
}
