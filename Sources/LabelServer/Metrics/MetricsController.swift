import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import NIOCore
import OTLPTracing
import QuorumCore
import ServiceRecords

/// Serves Prometheus metrics.
struct MetricsController: Controller {
    let tag = APITag.service
    let store: LabelStore
    let data: DataDirectory
    let meter: StorageMeter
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
        try await addJobs(to: &text)
        try await addStorage(to: &text)
        let runs = try await store.models.unfinishedModelRunCounts()
        text.metric("quorum_model_runs", "gauge", "Model runs that are not done. Retrying ones wait for their server.")
        for (state, count) in [("queued", runs.queued), ("running", runs.running), ("retrying", runs.retrying)] {
            text.sample("quorum_model_runs", [("state", state)], count)
        }
        if let spans { text.add(spans.counts) }
        text.add(try await blocking { ProcessMetrics() })
        return text.text
    }

    private func addJobs(to text: inout PrometheusText) async throws {
        let now = Timestamp.now
        let backlogs = try await store.jobs.backlogs()
        text.metric("quorum_jobs", "gauge", "Jobs that are not done.")
        text.sample("quorum_jobs", [("state", "queued")], backlogs.values.map(\.queued).reduce(0, +))
        text.sample("quorum_jobs", [("state", "running")], backlogs.values.map(\.running).reduce(0, +))
        text.metric("quorum_oldest_job_age_seconds", "gauge", "Age of the oldest queued job, or 0 if there is none.")
        for kind in JobKind.allCases {
            let age = now.milliseconds - (backlogs[kind]?.waitingSince ?? now).milliseconds
            text.sample("quorum_oldest_job_age_seconds", [("kind", kind.rawValue)], Double(max(0, age)) / 1000)
        }
        let workers = try await store.jobs.workers(at: now)
        text.metric("quorum_workers", "gauge", "Servers and workers that take jobs and have a recent heartbeat.")
        text.sample("quorum_workers", [], workers.count)
        text.metric("quorum_job_workers", "gauge", "Those of them that take a kind of job.")
        for kind in JobKind.allCases {
            text.sample("quorum_job_workers", [("kind", kind.rawValue)], workers.count(taking: kind))
        }
    }

    private func addStorage(to text: inout PrometheusText) async throws {
        if let disk = try await blocking({ DiskSpace(at: data.path) }) {
            text.metric("quorum_disk_free_bytes", "gauge", "Free space on the file system of the data folder.")
            text.sample("quorum_disk_free_bytes", [], disk.freeBytes)
            text.metric("quorum_disk_size_bytes", "gauge", "Size of that file system.")
            text.sample("quorum_disk_size_bytes", [], disk.bytes)
        }
        text.metric("quorum_database_bytes", "gauge", "Size of the database.")
        text.sample("quorum_database_bytes", [], try await store.databaseBytes())
        text.metric("quorum_stored_bytes", "gauge", "What all projects store. Shares of the database are estimates.")
        for amount in try await meter.total(until: .now + .seconds(1)) {
            text.sample("quorum_stored_bytes", [("kind", amount.kind)], amount.bytes)
        }
    }
}
