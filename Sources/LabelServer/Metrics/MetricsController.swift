import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import NIOCore
import OTLPTracing
import QuorumCore

/// Serves Prometheus metrics.
struct MetricsController: Controller {
    let tag = APITag.service
    let store: LabelStore
    let metrics: RequestMetrics
    /// nil if tracing is off.
    let spans: SpanQueue?

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "/metrics", name: "get_metrics",
            summary: "Get Prometheus metrics",
            access: .admin(scopes: [.read]),
            response: .raw("text/plain; version=0.0.4; charset=utf-8", headers: [.cacheControl: "no-store"])
        ) { _, _ in
            ResponseBody(byteBuffer: ByteBuffer(string: try await exposition()))
        }
    }

    private func exposition() async throws -> String {
        var text = PrometheusText()
        text.add(metrics.snapshot)
        let (queued, running) = try await store.jobs.unfinishedJobCounts()
        text.metric("quorum_jobs", "gauge", "Jobs that are not done.")
        text.sample("quorum_jobs", [("state", "queued")], queued)
        text.sample("quorum_jobs", [("state", "running")], running)
        let runs = try await store.models.unfinishedModelRunCounts()
        text.metric("quorum_model_runs", "gauge", "Model runs that are not done. Retrying ones wait for their server.")
        for (state, count) in [("queued", runs.queued), ("running", runs.running), ("retrying", runs.retrying)] {
            text.sample("quorum_model_runs", [("state", state)], count)
        }
        if let spans { text.add(spans.counts) }
        text.add(try await blocking { ProcessMetrics() })
        return text.text
    }
}
