package import QuorumCore
package import ServiceRecords

extension ModelStore {
    package func model(of project: ProjectID) async throws(StoreError) -> ConnectedModel? {
        try await read { (db) throws(StoreError) in try db.model(of: project) }
    }

    /// Connects a model or replaces its settings. Unfinished runs go on with the new ones.
    ///
    /// A project's first model also turns on prefilling, since its predictions would otherwise reach nobody, and
    /// holds out a tenth of the tasks to measure their effect, once the project is large enough for that.
    ///
    /// - Throws: `.stale` unless the project's model is still `previous`.
    package func connect(
        _ model: ConnectedModel, replacing previous: ConnectedModel?, to project: ProjectID, by manager: UserID,
        at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            guard try db.model(of: project) == previous else { throw .staleModel }
            guard model != previous else { return }
            try db.run("DELETE FROM model WHERE project = $1", project)
            let values = [project] + model.values
            _ = try db.execute(
                "INSERT INTO model (project, \(ConnectedModel.columns)) VALUES (\(placeholders(values.count)))", values)
            if model.sendsAllChunks, previous?.sendsAllChunks != true {
                // The chunks that were withheld count as empty, and are now to be sent.
                try db.run("DELETE FROM model_task WHERE project = $1 AND outcome = 'empty'", project)
            }
            // This ends the worker's claim, so the run is claimed again with the new settings.
            try db.run(
                "UPDATE model_run SET attempt = attempt + 1 WHERE project = $1 AND state IN ('queued', 'running')",
                project)
            if previous == nil, try !db.exists("SELECT 1 FROM model_run WHERE project = $1 LIMIT 1", project) {
                try db.run(
                    "UPDATE project SET prefill = 1, prefill_is_implied = 1 WHERE id = $1 AND prefill = 0", project)
                try db.run(
                    "UPDATE project SET holdout = 0.1, holdout_is_implied = 1 WHERE id = $1 AND holdout = 0", project)
            }
            let settings = model.settings
            let place = settings.url.isEmpty ? "run by Quorum" : "at \(settings.url.withoutUserInfo)"
            db.audit(
                previous == nil ? "model.connected" : "model.changed", "project \(project)",
                detail: "\(settings.api.rawValue) \(settings.predictionName()) \(place)",
                by: manager, at: at)
        }
    }

    /// Removes a project's model with its key, and cancels its runs. Predictions stay.
    package func disconnectModel(of project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            try db.lockProject(project)
            guard try db.disconnectModel(of: project, at: at) else { throw .noModel }
            try db.recordRevocations([Revocation(.model, project, createdAt: db.project(project).createdAt)], at: at)
            db.audit("model.disconnected", "project \(project)", by: manager, at: at)
        }
    }
}

extension StoreError {
    static var noModel: StoreError { StoreError(.notFound, "The project has no model; connect one first.") }
    package static var staleModel: StoreError { .staleSettings }
}

extension ModelDisconnecting {
    /// - Returns: Whether the project had a model.
    func disconnectModel(of project: ProjectID, at: Timestamp) throws(StoreError) -> Bool {
        try run(
            "UPDATE model_run SET \(ModelRun.cancellation) WHERE project = $1 AND state IN ('queued', 'running')",
            project, at)
        return try run("DELETE FROM model WHERE project = $1", project) == 1
    }
}

extension ModelStore.Transaction {
    func model(of project: ProjectID) throws(StoreError) -> ConnectedModel? {
        try fetchFirst("SELECT \(ConnectedModel.columns) FROM model WHERE project = $1", project)
    }
}
