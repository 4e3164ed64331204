import Testing

@Suite struct RequestMetricsTests {
    @Test func patchRequestsAreCountedUnderTheirOwnMethod() async throws {
        try await TestServer.run(asAdmin: { admin in
            let project = try await admin.project()
            let reply = try await admin.with("If-Match", "*").patch("projects/\(project)", ["name": "Letters"])
            #expect(reply.status == 200)

            let lines = String(decoding: try await admin.get("/metrics").body, as: UTF8.self).split(separator: "\n")
            let route = "method=\"PATCH\",route=\"/api/v1/projects/{project}\""
            #expect(lines.contains("quorum_http_requests_total{\(route),status=\"200\"} 1"))
            #expect(lines.contains("quorum_http_request_duration_seconds_count{\(route)} 1"))
        })
    }
}
