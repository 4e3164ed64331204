import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Removes the temporary folders of killed processes and the tables that were previewed but not imported. Both may hold
/// data that has since been erased.
struct WorkFolderSweep: MaintenanceTask {
    let name = "remove abandoned work"
    let store: LabelStore
    let data: DataDirectory

    func run() async throws {
        try await StagedFiles(data: data).removeOutdated { try await store.erasure.lastErasureTime(in: $0) }
        // A job whose worker died counts as running until it is taken over, or an erasure ends it. An erasure also
        // ends a queued training, which keeps its folder over a restart.
        try await data.removeAbandonedFolders { job in
            try await store.jobs.unfinishedJobs().contains {
                $0.id == job && ($0.state == .running || $0.kind == .train)
            }
        }
    }
}
