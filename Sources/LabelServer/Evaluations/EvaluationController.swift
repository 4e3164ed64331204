import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import NIOCore
import QuorumCore
import ServiceRecords

/// "Did the fine-tuning help?": models' scores on a version's test split.
struct EvaluationController: Controller {
    let tag = APITag.versions
    let evaluations: EvaluationService

    private let models = QueryParameter.string("models")
    private let filename = QueryParameter.string("filename")
    private let prediction = QueryParameter.string("prediction")
    private let question = QueryParameter.string("question")
    private let kind = QueryParameter.choice("kind", of: EvaluationRequest.Kind.self)
    private let slices = QueryParameter.string("slices")
    private let missing = QueryParameter.choice("missing", of: EvaluationRequest.Missing.self)
    private let ignoreGroups = QueryParameter.choice("ignore_groups", of: TaskFilterParameters.Switch.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/versions/:version/models", name: "list_version_models",
            summary: "List the models whose predictions the project holds for a version's test split",
            access: .member(.results, scopes: [.read]),
            response: .json([VersionModelJSON].self, under: "models")
        ) { _, context in
            try await evaluations.store.versions.models(predicting: .test, of: version(context).id)
                .map { VersionModelJSON(name: $0.name, examples: $0.examples) }
        }

        Endpoint(
            .post, "projects/:project/versions/:version/evaluation", name: "evaluate_version",
            summary: "Compare the project's models, and files of predictions, on a version's test split",
            access: .member(.results, scopes: [.read]),
            query: [models, filename, prediction, slices, missing, ignoreGroups, question, kind],
            body: .bytes(),
            response: .raw("application/json", headers: [.cacheControl: "no-store"])
        ) { request, context, bytes in
            let json = try await evaluations.evaluate(
                options(of: request, upload: bytes), upload: bytes, on: version(context), for: context.user)
            return ResponseBody(byteBuffer: ByteBuffer(bytes: json))
        }
    }

    private func version(_ context: MemberContext) async throws -> DatasetVersion {
        try await evaluations.store.versions.version(named: context.pathParameter("version"), of: context.project)
    }

    private func options(of request: Request, upload: ByteStream) throws -> EvaluationRequest {
        var options = EvaluationRequest()
        let hasBody = upload.declaredLength ?? 0 > 0 || request.headers[.transferEncoding] != nil
        options.filename = try hasBody ? request[QueryParameter<String>.filename] : request[filename]
        if let name = options.filename, !name.isSafePathComponent || name.utf8.count > 255 {
            throw DomainError.invalid("filename", "Give the file a short name without folders.")
        }
        options.models = try names(request[models], field: "models")
        options.slices = try names(request[slices], field: "slices")
        options.predictionColumn = try request[prediction]
        options.question = try request[question]
        options.kind = try request[kind]
        options.missing = try request[missing] ?? .refuse
        options.ignoresGroups = try request[ignoreGroups]?.rawValue == "true"
        return options
    }

    /// Reads names that are separated by commas, or a JSON list for those that contain one. Repeats are dropped.
    private func names(_ text: String?, field: String) throws -> [String] {
        guard let text else { return [] }
        let listed = try? JSONDecoder().decode([String].self, from: Data(text.utf8))
        var seen: Set<String> = []
        return try (listed ?? text.split(separator: ",").map(String.init))
            .map { try FieldRules.name($0, field: field, maxLength: 255) }.filter { seen.insert($0).inserted }
    }
}

private struct VersionModelJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "VersionModel"

    /// The model's name.
    let name: String
    /// The number of test examples that it has predicted.
    let examples: Int
}
