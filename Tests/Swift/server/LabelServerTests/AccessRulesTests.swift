import QuorumCore
import ServiceRecords
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// Restates every endpoint's access rule, so that widening one by accident fails a test.
@Suite struct AccessRulesTests {
    /// For each endpoint: who may call it or the permission it needs, then the token scopes it accepts.
    private static let rules = """
        DELETE /api/v1/adjudications/:adjudication: adjudicate, annotate
        DELETE /api/v1/assignments/:assignment/annotation: label, annotate
        DELETE /api/v1/assignments/:assignment: label, annotate
        DELETE /api/v1/data-checks/:check/accepted-problems/:decision: admin, manage
        DELETE /api/v1/data-checks/:check: admin, manage
        DELETE /api/v1/identities/:identity: user
        DELETE /api/v1/projects/:project/acceptances/:acceptance: curate, manage
        DELETE /api/v1/projects/:project/allocations/:allocation/end: people, manage
        DELETE /api/v1/projects/:project/captions/:job: curate, manage
        DELETE /api/v1/projects/:project/classifier: curate, manage
        DELETE /api/v1/projects/:project/flags/:flag/resolution: adjudicate, annotate
        DELETE /api/v1/projects/:project/group-acts/:act: adjudicate, annotate
        DELETE /api/v1/projects/:project/import-previews/:file: curate, manage
        DELETE /api/v1/projects/:project/invitations/:invitation: people, manage
        DELETE /api/v1/projects/:project/jobs/:job: curate, manage
        DELETE /api/v1/projects/:project/members/:user/pause: people, manage
        DELETE /api/v1/projects/:project/members/:user: people, manage
        DELETE /api/v1/projects/:project/model/runs/:run: curate, manage
        DELETE /api/v1/projects/:project/model: curate, manage
        DELETE /api/v1/projects/:project/remarks/:remark: label, annotate
        DELETE /api/v1/projects/:project/sample: curate, manage
        DELETE /api/v1/projects/:project/sources/:source: curate, manage
        DELETE /api/v1/projects/:project/split-ties/:tie: curate, manage
        DELETE /api/v1/projects/:project/tags/:tag: curate, manage
        DELETE /api/v1/projects/:project/task-actions/:action: adjudicate, annotate
        DELETE /api/v1/projects/:project/trainings/:job/model: curate, manage
        DELETE /api/v1/projects/:project/uploads/:upload: curate, manage
        DELETE /api/v1/projects/:project/versions/:version/accepted-problems/:decision: curate, manage
        DELETE /api/v1/projects/:project/versions/:version/exports/:format: curate, manage
        DELETE /api/v1/projects/:project/webhooks/:webhook: curate, manage
        DELETE /api/v1/session: user
        DELETE /api/v1/tasks/:task/spot-check: adjudicate, annotate
        DELETE /api/v1/tokens/:token: user
        GET /api/v1/audit/events.jsonl: admin, read
        GET /api/v1/audit/verification: admin, read
        GET /api/v1/audit: admin, read
        GET /api/v1/data-checks/:check/results/**: admin, read
        GET /api/v1/data-checks/:check: admin, read
        GET /api/v1/data-checks: admin, read
        GET /api/v1/deleted-projects: user, read
        GET /api/v1/identities: user
        GET /api/v1/join-requests: user
        GET /api/v1/login: anybody
        GET /api/v1/model-audio/:task/:file: anybody
        GET /api/v1/model-audio/:task/audio.flac: anybody
        GET /api/v1/password: user
        GET /api/v1/preferences: user
        GET /api/v1/projects/:project/acceptances: results, read
        GET /api/v1/projects/:project/activity: results, read
        GET /api/v1/projects/:project/adjudication: adjudicate, annotate read
        GET /api/v1/projects/:project/adjudications: adjudicate, annotate read
        GET /api/v1/projects/:project/allocations: people, read
        GET /api/v1/projects/:project/caption-archive: curate, read
        GET /api/v1/projects/:project/captions/:job/file: curate, read
        GET /api/v1/projects/:project/captions: curate, read
        GET /api/v1/projects/:project/classifier: results, read
        GET /api/v1/projects/:project/counts: results, read
        GET /api/v1/projects/:project/desk: label, annotate read
        GET /api/v1/projects/:project/erasures: results, read
        GET /api/v1/projects/:project/events: results, read
        GET /api/v1/projects/:project/export-options: results, read
        GET /api/v1/projects/:project/exports: results, read
        GET /api/v1/projects/:project/flags/:flag: label, annotate read
        GET /api/v1/projects/:project/flags: label, annotate read
        GET /api/v1/projects/:project/group-acts: adjudicate, annotate read
        GET /api/v1/projects/:project/groups/:group: adjudicate, annotate read
        GET /api/v1/projects/:project/groups: adjudicate, annotate read
        GET /api/v1/projects/:project/imported-splits: results, read
        GET /api/v1/projects/:project/inbox: adjudicate, annotate read
        GET /api/v1/projects/:project/invitations: people, read
        GET /api/v1/projects/:project/jobs: results, read
        GET /api/v1/projects/:project/join-requests: people, read
        GET /api/v1/projects/:project/labels: results, read
        GET /api/v1/projects/:project/lineage: results, read
        GET /api/v1/projects/:project/member-candidates: people, read
        GET /api/v1/projects/:project/members/:user: people, read
        GET /api/v1/projects/:project/members: people, read
        GET /api/v1/projects/:project/model/failures: results, read
        GET /api/v1/projects/:project/model/figures: results, read
        GET /api/v1/projects/:project/model/local: curate, manage
        GET /api/v1/projects/:project/model/report: results, read
        GET /api/v1/projects/:project/model/retraining: results, read
        GET /api/v1/projects/:project/model/runs/:run: results, read
        GET /api/v1/projects/:project/model/runs: results, read
        GET /api/v1/projects/:project/model/versions: results, read
        GET /api/v1/projects/:project/model: results, read
        GET /api/v1/projects/:project/offers: results, read
        GET /api/v1/projects/:project/progress: see, annotate read
        GET /api/v1/projects/:project/quality: results, read
        GET /api/v1/projects/:project/sample: results, read
        GET /api/v1/projects/:project/skills: people, read
        GET /api/v1/projects/:project/source-search: results, read
        GET /api/v1/projects/:project/sources: results, read
        GET /api/v1/projects/:project/split-ties: results, read
        GET /api/v1/projects/:project/spot-checks: results, annotate read
        GET /api/v1/projects/:project/storage/retention/fields: results, read
        GET /api/v1/projects/:project/storage/retention: results, read
        GET /api/v1/projects/:project/storage: results, read
        GET /api/v1/projects/:project/task-actions/:action: adjudicate, annotate read
        GET /api/v1/projects/:project/task-actions: adjudicate, annotate read
        GET /api/v1/projects/:project/task-numbers: results, read
        GET /api/v1/projects/:project/task-search/choices: results, read
        GET /api/v1/projects/:project/task-search/counts: results, read
        GET /api/v1/projects/:project/task-search/download: results, read
        GET /api/v1/projects/:project/task-search/table-summary: results, read
        GET /api/v1/projects/:project/task-search: results, read
        GET /api/v1/projects/:project/tasks-left: label, annotate read
        GET /api/v1/projects/:project/tasks: results, read
        GET /api/v1/projects/:project/timeline: results, read
        GET /api/v1/projects/:project/training-plan: curate, read
        GET /api/v1/projects/:project/trainings/:job/model: curate, read
        GET /api/v1/projects/:project/trainings/:job: curate, read
        GET /api/v1/projects/:project/trainings: curate, read
        GET /api/v1/projects/:project/transcription-aids: see, annotate read
        GET /api/v1/projects/:project/uploads/:upload: curate, manage
        GET /api/v1/projects/:project/version-jobs: results, read
        GET /api/v1/projects/:project/versions/:version/accepted-problems: results, read
        GET /api/v1/projects/:project/versions/:version/archives/:format: results, read
        GET /api/v1/projects/:project/versions/:version/diff: results, read
        GET /api/v1/projects/:project/versions/:version/exports/:format/**: results, read
        GET /api/v1/projects/:project/versions/:version/exports/:format: results, read
        GET /api/v1/projects/:project/versions/:version/exports: results, read
        GET /api/v1/projects/:project/versions/:version/findings.json: results, read
        GET /api/v1/projects/:project/versions/:version/models: results, read
        GET /api/v1/projects/:project/versions/:version/report.html: results, read
        GET /api/v1/projects/:project/versions/:version/report.json: results, read
        GET /api/v1/projects/:project/versions/:version/splits: results, read
        GET /api/v1/projects/:project/versions/:version: results, read
        GET /api/v1/projects/:project/versions: results, read
        GET /api/v1/projects/:project/webhooks/:webhook/deliveries: curate, manage
        GET /api/v1/projects/:project/webhooks/:webhook: curate, manage
        GET /api/v1/projects/:project/webhooks: curate, manage
        GET /api/v1/projects/:project/words: label, annotate read
        GET /api/v1/projects/:project: see, annotate read
        GET /api/v1/projects: user, read
        GET /api/v1/session: user, annotate manage read
        GET /api/v1/setup: anybody
        GET /api/v1/tasks/:task/audio: see, annotate read
        GET /api/v1/tasks/:task/context/:chunk/audio: see, annotate read
        GET /api/v1/tasks/:task/context/:chunk/peaks: see, annotate read
        GET /api/v1/tasks/:task/context: see, annotate read
        GET /api/v1/tasks/:task/decisions: results, read
        GET /api/v1/tasks/:task/fields/:field/:position: see, annotate read
        GET /api/v1/tasks/:task/notes: see, annotate read
        GET /api/v1/tasks/:task/peaks: see, annotate read
        GET /api/v1/tasks/:task/uncounted-answers: results, read
        GET /api/v1/tasks/:task: results, read
        GET /api/v1/tokens: user
        GET /api/v1/users: admin, read
        GET /api/v1/work: user, annotate read
        GET /api/v1/workers: user, read
        GET /healthz: anybody
        GET /metrics: admin, read
        GET /openapi.json: anybody
        GET /readyz: anybody
        OPTIONS /api/v1/projects/:project/uploads: anybody
        PATCH /api/v1/projects/:project/uploads/:upload: curate, manage
        PATCH /api/v1/projects/:project/webhooks/:webhook: curate, manage
        PATCH /api/v1/projects/:project: curate, manage
        POST /api/v1/assignments/:assignment/annotation: label, annotate
        POST /api/v1/assignments/:assignment/drafts: label, annotate
        POST /api/v1/assignments/:assignment/heartbeat: label, annotate
        POST /api/v1/assignments/:assignment/suggestion: label, annotate
        POST /api/v1/data-checks/:check/accepted-problems: admin, manage
        POST /api/v1/data-checks/:check/corrections: admin, manage
        POST /api/v1/data-checks/:check/files: admin, manage
        POST /api/v1/data-checks/:check/project: admin, manage
        POST /api/v1/data-checks/:check/runs: admin, manage
        POST /api/v1/data-checks: admin, manage
        POST /api/v1/deleted-projects/:project/purge: user, manage
        POST /api/v1/deleted-projects/:project/restoration: user, manage
        POST /api/v1/forms: user, manage
        POST /api/v1/identities: user
        POST /api/v1/invitation/account: anybody
        POST /api/v1/invitation/membership: user
        POST /api/v1/invitation: anybody
        POST /api/v1/login/answer: anybody
        POST /api/v1/login: anybody
        POST /api/v1/markdown: user
        POST /api/v1/preferences: user
        POST /api/v1/projects/:project/acceptances: curate, manage
        POST /api/v1/projects/:project/allocations: people, manage
        POST /api/v1/projects/:project/annotations/:annotation/return: adjudicate, annotate
        POST /api/v1/projects/:project/assignments/release: label, annotate
        POST /api/v1/projects/:project/assignments: label, annotate
        POST /api/v1/projects/:project/captions/:job/tasks: curate, manage
        POST /api/v1/projects/:project/captions: curate, manage
        POST /api/v1/projects/:project/copies: admin, manage
        POST /api/v1/projects/:project/deletion: people, manage
        POST /api/v1/projects/:project/erasures: people, manage
        POST /api/v1/projects/:project/flags/:flag/comments: label, annotate
        POST /api/v1/projects/:project/groups/:group/acts: adjudicate, annotate
        POST /api/v1/projects/:project/groups: adjudicate, annotate
        POST /api/v1/projects/:project/import-previews/:file/import: curate, manage
        POST /api/v1/projects/:project/import-previews: curate, manage
        POST /api/v1/projects/:project/imports: curate, manage
        POST /api/v1/projects/:project/invitations: people, manage
        POST /api/v1/projects/:project/join-requests/:user: people, manage
        POST /api/v1/projects/:project/label-changes: curate, manage
        POST /api/v1/projects/:project/lookups/recording: results, read
        POST /api/v1/projects/:project/lookups/text: results, read
        POST /api/v1/projects/:project/members/:user/pause: people, manage
        POST /api/v1/projects/:project/members/:user/reset-link: people
        POST /api/v1/projects/:project/members: people, manage
        POST /api/v1/projects/:project/model/runs: curate, manage
        POST /api/v1/projects/:project/model/trials: curate, manage
        POST /api/v1/projects/:project/offer-choices: curate, manage
        POST /api/v1/projects/:project/offers/:offer/acceptances: curate, manage
        POST /api/v1/projects/:project/offers: curate, manage
        POST /api/v1/projects/:project/source-language: curate, manage
        POST /api/v1/projects/:project/sources: curate, manage
        POST /api/v1/projects/:project/spelling-preview: adjudicate, annotate
        POST /api/v1/projects/:project/split-ties: curate, manage
        POST /api/v1/projects/:project/spot-checks/leases: adjudicate, annotate
        POST /api/v1/projects/:project/storage/retention/fields: curate, manage
        POST /api/v1/projects/:project/task-actions: adjudicate, annotate
        POST /api/v1/projects/:project/trainings: curate, manage
        POST /api/v1/projects/:project/uploads: curate, manage
        POST /api/v1/projects/:project/version-preview: results, read
        POST /api/v1/projects/:project/versions/:version/accepted-problems: curate, manage
        POST /api/v1/projects/:project/versions/:version/evaluation: results, read
        POST /api/v1/projects/:project/versions/:version/exports: curate, manage
        POST /api/v1/projects/:project/versions/:version/report: curate, manage
        POST /api/v1/projects/:project/versions/:version/tags: curate, manage
        POST /api/v1/projects/:project/versions: curate, manage
        POST /api/v1/projects/:project/webhooks/:webhook/deliveries/:delivery/redelivery: curate, manage
        POST /api/v1/projects/:project/webhooks/:webhook/test: curate, manage
        POST /api/v1/projects/:project/webhooks: curate, manage
        POST /api/v1/projects: admin, manage
        POST /api/v1/reset-link/password: anybody
        POST /api/v1/reset-link: anybody
        POST /api/v1/session: anybody
        POST /api/v1/setup: anybody
        POST /api/v1/table-previews: admin, manage
        POST /api/v1/tasks/:task/adjudication: adjudicate, annotate
        POST /api/v1/tasks/:task/corrections: adjudicate, annotate
        POST /api/v1/tasks/:task/cut: label, annotate
        POST /api/v1/tasks/:task/flags: label, annotate
        POST /api/v1/tasks/:task/spot-check: adjudicate, annotate
        POST /api/v1/tokens: user
        POST /api/v1/users/:user/reset-link: admin
        POST /api/v1/users: admin, manage
        PUT /api/v1/assignments/:assignment/annotation: label, annotate
        PUT /api/v1/password: user
        PUT /api/v1/projects/:project/allocations/:allocation/end: people, manage
        PUT /api/v1/projects/:project/archival: curate, manage
        PUT /api/v1/projects/:project/classifier: curate, manage
        PUT /api/v1/projects/:project/flags/:flag/resolution: adjudicate, annotate
        PUT /api/v1/projects/:project/members/:user/skills: people, manage
        PUT /api/v1/projects/:project/members/:user: people, manage
        PUT /api/v1/projects/:project/model/retraining: curate, manage
        PUT /api/v1/projects/:project/model: curate, manage
        PUT /api/v1/projects/:project/sample: curate, manage
        PUT /api/v1/projects/:project/spot-checks/share: curate, manage
        PUT /api/v1/projects/:project/storage/quota: admin, manage
        PUT /api/v1/projects/:project/storage/rules: curate, manage
        PUT /api/v1/projects/:project/transcription-aids: curate, manage
        """

    @Test func everyEndpointHasTheExpectedRule() async throws {
        let table = try await DeclaredAPI().endpoints.map { endpoint in
            let scopes = endpoint.scopes.map(\.rawValue).sorted().joined(separator: " ")
            let rule = scopes.isEmpty ? rule(endpoint.access) : "\(rule(endpoint.access)), \(scopes)"
            return "\(endpoint.method) \(endpoint.path): \(rule)"
        }
        #expect(table.sorted() == Self.rules.split(separator: "\n").map(String.init))
    }

    private func rule(_ access: Access) -> String {
        switch access {
        case .anybody: "anybody"
        case .user: "user"
        case .admin: "admin"
        case .member(let permission, _): "\(permission)"
        }
    }
}
