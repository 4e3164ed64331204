import Foundation
import QuorumCore
import ServiceRecords

/// Makes Label Studio's two requests to a backend, and sets the backend up again when it may have lost its state.
actor LabelStudioBackend {
    /// After these, the backend may have restarted. label-studio-ml 1 then fails with 500 until it is set up again.
    private static let signsOfRestart: Set<ModelProblem.Code> = [
        .serverError, .unreachable, .unavailable, .interrupted,
    ]

    private let server: ModelServer
    private let project: JSONTree
    /// The latest request to `/setup`. Concurrent batches share it, since each one makes the backend load its model.
    private var setup: (config: LabelConfig, request: Task<String?, any Error>)?

    init(_ server: ModelServer, question: ModelQuestion) {
        self.server = server
        project = .string("\(question.project).\((question.createdAt?.milliseconds ?? 0) / 1000)")
    }

    /// - Returns: The model's version, if the backend reports one.
    func setUp(_ config: LabelConfig) async throws -> String? {
        try await result(of: startSetup(config))
    }

    func predict(_ tasks: [JSONTree], with config: LabelConfig) async throws -> LabelStudioResponse {
        // label-studio-ml 1 ignores the configuration in `/predict`, and uses that of the last `/setup`.
        let request = setup.flatMap { $0.config == config ? $0.request : nil } ?? startSetup(config)
        do {
            _ = try await result(of: request)
        } catch let error as ModelError where error.problem.mayBeBilled {
            // The tasks have not been sent, so they must neither fail nor be charged.
            throw ModelError(.unavailable, status: error.problem.status, detail: "its setup did not finish")
        }
        do {
            return try await post(
                "predict",
                [
                    "tasks": .array(tasks), "project": project, "label_config": .string(config.xml),
                    "params": .object(["login": .null, "password": .null, "context": .null]),
                ])
        } catch let error as ModelError where Self.signsOfRestart.contains(error.problem.code) {
            forget(request)
            throw error
        }
    }

    private func startSetup(_ config: LabelConfig) -> Task<String?, any Error> {
        // Label Studio sends its address and its owner's token. A backend needs neither for the links that it gets.
        let body = [
            "project": project, "schema": .string(config.xml), "hostname": .string(""), "access_token": .string(""),
            "extra_params": .null,
        ]
        let request = Task { try await post("setup", body).version }
        setup = (config, request)
        return request
    }

    private func result(of request: Task<String?, any Error>) async throws -> String? {
        do {
            return try await withTaskCancellationHandler(
                operation: { try await request.value }, onCancel: { request.cancel() })
        } catch {
            forget(request)
            throw error
        }
    }

    private func forget(_ request: Task<String?, any Error>) {
        if setup?.request == request { setup = nil }
    }

    private nonisolated func post(_ operation: String, _ body: [String: JSONTree]) async throws -> LabelStudioResponse {
        let basicAuthorization = server.key.flatMap {
            $0.contains(":") ? "Basic " + Data($0.utf8).base64EncodedString() : nil
        }
        // The address may be that of `/predict` itself.
        let url = server.url(of: "predict").replacing(/\/predict(?=\?|$)/, with: "/" + operation, maxReplacements: 1)
        return try await LabelStudioResponse(
            server.post(
                Array(JSONTree.object(body).json.utf8), as: "application/json", to: url,
                authorization: basicAuthorization
            ).body)
    }
}
