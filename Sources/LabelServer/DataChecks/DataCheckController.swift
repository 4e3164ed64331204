import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelWorker
import QuorumCore
import ServiceRecords

/// Checking, cleaning and correcting a dataset that is not in a project. Only its uploader sees it.
struct DataCheckController: Controller {
    let tag = APITag.quality
    let checks: DataCheckService

    private let filename = QueryParameter.filename

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "data-checks", name: "list_data_checks",
            summary: "List the datasets that you have uploaded for checking",
            access: .admin(scopes: [.read]),
            response: .json([DataCheckJSON].self, under: "checks")
        ) { _, context in
            try await checks.all(of: context.user).map(json)
        }

        Endpoint(
            .post, "data-checks", name: "create_data_check",
            summary: "Begin checking a dataset from elsewhere",
            access: .admin(scopes: [.manage]),
            response: .json(DataCheckJSON.self, status: .created)
        ) { _, context in
            json(try await checks.create(for: context.user))
        }

        Endpoint(
            .get, "data-checks/:check", name: "get_data_check",
            summary: "Get the progress and outcome of a data check",
            access: .admin(scopes: [.read]),
            response: .json(DataCheckJSON.self)
        ) { _, context in
            json(try await checks.check(context.id("check"), of: context.user))
        }

        Endpoint(
            .delete, "data-checks/:check", name: "delete_data_check",
            summary: "Delete a data check with its files",
            access: .admin(scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await checks.delete(context.id("check"), of: context.user)
        }

        Endpoint(
            .post, "data-checks/:check/files", name: "add_data_check_file",
            summary: "Add a table, an archive or a settings file to a data check",
            access: .admin(scopes: [.manage]),
            query: [filename],
            body: .bytes(),
            response: .json(DataCheckJSON.self, status: .created)
        ) { request, context, bytes in
            json(try await checks.add(bytes, named: request[filename], to: context.id("check"), of: context.user))
        }

        Endpoint(
            .post, "data-checks/:check/runs", name: "run_data_check",
            summary: "Start checking and cleaning the tables, in place of any earlier run",
            access: .admin(scopes: [.manage]),
            body: .json(DataCheck.Settings.self),
            response: .json(DataCheckJSON.self, status: .accepted)
        ) { _, context, settings in
            json(try await checks.run(context.id("check"), of: context.user, with: settings))
        }

        Endpoint(
            .post, "data-checks/:check/accepted-problems", name: "accept_data_check_problem",
            summary: "Accept a problem of the report with a reason, and check the tables again",
            access: .admin(scopes: [.manage]),
            body: .json(AcceptedProblemDraft.self),
            response: .json(DataCheckJSON.self, status: .accepted)
        ) { _, context, draft in
            json(try await checks.accept(draft, in: context.id("check"), of: context.user))
        }

        Endpoint(
            .delete, "data-checks/:check/accepted-problems/:decision", name: "reopen_data_check_problem",
            summary: "Stop accepting a problem, and check the tables again",
            access: .admin(scopes: [.manage]),
            response: .json(DataCheckJSON.self, status: .accepted)
        ) { _, context in
            json(try await checks.reopen(context.id("decision"), in: context.id("check"), of: context.user))
        }

        Endpoint(
            .post, "data-checks/:check/project", name: "create_data_check_project",
            summary: "Create a project from the rows whose labels are likely wrong",
            access: .admin(scopes: [.manage]),
            body: .json(DoubtProjectDraft.self),
            response: .json(DataCheckJSON.self, status: .created)
        ) { _, context, draft in
            json(try await checks.createProject(draft, for: context.id("check"), of: context.user))
        }

        Endpoint(
            .post, "data-checks/:check/corrections", name: "correct_data_check",
            summary: "Start writing the tables with the labels that the project has settled",
            access: .admin(scopes: [.manage]),
            response: .json(DataCheckJSON.self, status: .accepted)
        ) { _, context in
            json(try await checks.correct(context.id("check"), of: context.user))
        }

        Endpoint(
            .get, "data-checks/:check/results/**", name: "get_data_check_result",
            summary: "Download report.json, report.html, findings.json, quorum.yaml, rows/CHECK.csv, or a listed file",
            access: .admin(scopes: [.read]),
            response: .file("*/*")
        ) { request, context in
            let file = context.parameters.getCatchAll().map { $0.removingPercentEncoding ?? "" }
            let missing: Message = "The data check has no such file; run it, and see its outcome for the files."
            guard !file.isEmpty, file.allSatisfy(\.isSafePathComponent) else { throw DomainError.notFound(missing) }
            let folder = try await checks.results(of: context.id("check"), of: context.user)
            return try await FileServer().response(
                to: request, context, path: ([folder] + file).joined(separator: "/"),
                headers: [.contentDisposition: "attachment"], missing: missing)
        }
    }

    private func json(_ check: DataCheck) -> DataCheckJSON {
        DataCheckJSON(check, progress: checks.runner.progress(of: check.id))
    }
}
