import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore
import ServiceRecords

/// Downloads of a version's report and exports.
struct ResultController: Controller {
    /// A report is a single file with inline styles and scripts. This policy lets them run and blocks everything else.
    private static let reportPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:; "
        + "sandbox allow-scripts; frame-ancestors 'none'"

    let tag = APITag.versions
    let versions: VersionService
    let files: MediaServer

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/versions/:version/report.html", name: "get_report_html",
            summary: "Get a version's quality report as HTML",
            access: .member(.results, scopes: [.read]),
            response: .file("text/html; charset=utf-8")
        ) { request, context in
            try await report("report.html", request, context, headers: [.contentSecurityPolicy: Self.reportPolicy])
        }

        Endpoint(
            .get, "projects/:project/versions/:version/report.json", name: "get_report",
            summary: "Get a version's quality report as JSON",
            access: .member(.results, scopes: [.read]),
            response: .file("application/json")
        ) { request, context in
            try await report("report.json", request, context)
        }

        Endpoint(
            .get, "projects/:project/versions/:version/findings.json", name: "get_findings",
            summary: "Get the tasks that the checks of a version's report flag",
            access: .member(.results, scopes: [.read]),
            response: .file("application/json")
        ) { request, context in
            try await report("findings.json", request, context)
        }

        Endpoint(
            .get, "projects/:project/versions/:version/exports/:format", name: "get_export_manifest",
            summary: "Get the manifest that lists an export's files",
            access: .member(.results, scopes: [.read]),
            response: .file("application/json")
        ) { request, context in
            try await exportFile(["manifest.json"], request, context)
        }

        Endpoint(
            .get, "projects/:project/versions/:version/exports/:format/**", name: "get_export_file",
            summary: "Download a file of an export by its path in the manifest",
            access: .member(.results, scopes: [.read]),
            response: .file("*/*")
        ) { request, context in
            let path = context.parameters.getCatchAll().compactMap { $0.removingPercentEncoding }
            return try await exportFile(
                path.isEmpty ? ["manifest.json"] : path, request, context, headers: [.contentDisposition: "attachment"])
        }
    }

    private func report(
        _ name: String, _ request: Request, _ context: MemberContext, headers: HTTPFields = [:]
    ) async throws -> Response {
        let folder = try await versions.reportPrefix(
            ofVersion: context.pathParameter("version"), in: context.project, for: context.user)
        return try await files.response(
            to: request, context, key: "\(folder)/\(name)", headers: headers,
            missing: "There is no report of this version yet; POST to …/report to create one.")
    }

    private func exportFile(
        _ file: [String], _ request: Request, _ context: MemberContext, headers: HTTPFields = [:]
    ) async throws -> Response {
        let key = try await versions.exportKey(
            of: file, as: context.pathParameter("format"), ofVersion: context.pathParameter("version"),
            in: context.project,
            for: context.user)
        return try await files.response(
            to: request, context, key: key, headers: headers,
            missing: "The export does not exist yet or has no such file; POST to …/exports to create it, "
                + "and see its manifest.json for the files.")
    }
}
