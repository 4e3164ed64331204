import Foundation
import HTTPTypes
import NIOCore
import QuorumCore
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// The OpenAPI document matches the endpoints that are served.
@Suite struct OpenAPITests {
    @Test func everyEndpointIsDocumentedWithItsAccessRule() async throws {
        try await TestServer.run { visitor, _ in
            let reply = try await visitor.get("/openapi.json")
            #expect(reply.status == 200)
            let document = reply.json
            #expect(document["openapi"] == "3.1.0")
            var described: [String] = []
            for path in document["paths"].names {
                for method in document["paths"][path].names { described.append("\(method.uppercased()) \(path)") }
            }
            let served = try await DeclaredAPI().endpoints.map { endpoint in
                let path = endpoint.path.replacing("**", with: "{file}")
                    .replacing(/:([a-z]+)/) { "{\($0.output.1)}" }
                return "\(endpoint.method.rawValue) \(path)"
            }
            #expect(described.sorted() == served.sorted())
            let upload = document["paths"]["/api/v1/projects/{project}/sources"]["post"]
            #expect(upload["security"] == [["token": []]])
            #expect(upload["x-name"] == "upload_source" && upload["tags"] == ["Uploads"])
            let access: JSON = [
                "rule": "member", "permission": "curate", "roles": ["manager", "owner"], "scopes": ["manage"],
            ]
            #expect(upload["x-access"] == access)
            #expect(upload["description"].text.contains("manager, owner"))
            #expect(document["paths"]["/healthz"]["get"]["security"] == .null)
        }
    }

    @Test func everySchemaReferenceResolves() async throws {
        let data = try await OpenAPIDocument.json(for: DeclaredAPI().controllers)
        let text = String(decoding: data, as: UTF8.self)
        let names = Set(text.matches(of: /#\/components\/schemas\/([A-Za-z]+)/).map { String($0.output.1) })
        let components = try JSONTree(parsing: data).members?["components"]
        #expect(names == Set(try #require(components?.members?["schemas"]?.members).keys))
    }

    @Test func endpointNamesAreUniqueIdentifiers() async throws {
        let names = try await DeclaredAPI().endpoints.map(\.name)
        #expect(Set(names).count == names.count)
        for name in names { #expect(name.wholeMatch(of: /[a-z]+(_[a-z]+)*/) != nil, "\(name)") }
    }

    @Test func everyJSONBodyRejectsUnknownFields() async throws {
        let endpoints = try await DeclaredAPI().endpoints.filter { $0.body?.mediaType == "application/json" }
        // The single sign-on endpoints read their body only if a provider is configured. It is never contacted.
        let provider = try OpenIDSettings(
            issuer: "http://127.0.0.1:1", clientID: "quorum", clientSecret: nil, scopes: "profile", label: "Acme",
            signsUp: false, publicURL: "http://localhost:8080/")
        let enableOpenID: @Sendable (inout ServerSettings) -> Void = { $0.openID = provider }
        try await TestServer.run(configure: enableOpenID) { admin in
            let world = try await AccessWorld.make(by: admin)
            for endpoint in endpoints {
                let reply = try await admin.with("Content-Type", "application/json").call(
                    endpoint.method, world.own.path(of: endpoint), ByteBuffer(string: #"{"misspelt": 1}"#))
                #expect(reply.status == 422 && reply.json["field"] == "misspelt", "\(endpoint.name)")
            }
        }
        try await TestServer.run { visitor, _ in
            let reply = try await visitor.post("session", ["name": "ada", "passwort": "geheim"])
            #expect(reply.status == 422 && reply.json["field"] == "passwort")
            #expect(!reply.detail.contains("geheim"))
            let session = try await visitor.get("/openapi.json").json["paths"]["/api/v1/session"]["post"]
            let schema = session["requestBody"]["content"]["application/json"]["schema"]
            #expect(schema["additionalProperties"] == .bool(false))
        }
    }

    @Test func unsupportedMethodListsTheAllowedOnes() async throws {
        try await TestServer.run { visitor, _ in
            let reply = try await visitor.delete("projects/7")
            #expect(reply.status == 405)
            #expect(reply.headers[.allow] == "GET, HEAD, PATCH")
            #expect(reply.headers[.contentType] == "application/problem+json")
            #expect(try await visitor.delete("nothing/here").status == 404)
        }
    }
}
