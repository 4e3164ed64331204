package import QuorumCore
package import ServiceRecords

extension WebhookStore {
    /// - Parameter secret: The signing key. It is stored unhashed because it is needed to sign deliveries.
    package func createWebhook(
        in project: ProjectID, url: String, events: Set<WebhookEvent>, secret: String, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Webhook {
        try await write { (db) throws(StoreError) in
            let names = events.names
            let id: WebhookID = try db.fetchOne(
                """
                INSERT INTO webhook (project, url, events, secret, created_at) VALUES ($1, $2, $3, $4, $5) RETURNING id
                """, project, url, " \(names) ", secret, at)
            db.audit("webhook.made", "project \(project)", detail: "webhook \(id) \(names)", by: manager, at: at)
            return try db.webhook(id, in: project)
        }
    }

    package func all(in project: ProjectID) async throws(StoreError) -> [Webhook] {
        try await readAll("SELECT \(Webhook.columns) FROM webhook w WHERE w.project = $1 ORDER BY w.id", project)
    }

    /// Deletes a webhook with its past and pending deliveries.
    package func removeWebhook(
        _ id: WebhookID, of project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            try db.record(.deleted, of: db.webhook(id, in: project), at: at)
            try db.run("DELETE FROM webhook WHERE id = $1", id)
            db.audit("webhook.removed", "project \(project)", detail: "webhook \(id)", by: manager, at: at)
        }
    }

    package func webhook(_ id: WebhookID, of project: ProjectID) async throws(StoreError) -> Webhook {
        try await read { (db) throws(StoreError) in try db.webhook(id, in: project) }
    }

    /// Updates, pauses or resumes a webhook.
    ///
    /// Pending deliveries go to the new URL. While a webhook is paused, they wait and no new events are queued. A
    /// disabled webhook that is resumed receives only new events.
    ///
    /// - Throws: `.stale` if the webhook differs from `before`.
    package func changeWebhook(
        from before: Webhook, url: String, events: Set<WebhookEvent>, isActive: Bool, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Webhook {
        let (id, project) = (before.id, before.project)
        return try await revoke { (db) throws(StoreError) in
            _ = try db.first("SELECT 1 FROM webhook WHERE id = $1 \(db.dialect.forUpdate)", id)
            guard try db.webhook(id, in: project) == before else {
                throw StoreError(.stale, "Someone else changed the webhook in the meantime; reload and try again.")
            }
            if url != before.url || events != before.events {
                try db.run(
                    "UPDATE webhook SET url = $2, events = $3, failing_since = NULL WHERE id = $1", id, url,
                    " \(events.names) ")
                let detail = "webhook \(id) \(events.names)\(url == before.url ? "" : " elsewhere")"
                db.audit("webhook.changed", "project \(project)", detail: detail, by: manager, at: at)
            }
            if isActive != before.isActive { try db.set(before, isActive: isActive, by: manager, at: at) }
            return try db.webhook(id, in: project)
        }
    }

    /// Queues a test delivery, which is attempted once.
    ///
    /// - Throws: `.conflict` if the webhook is paused or disabled.
    package func testWebhook(
        _ id: WebhookID, of project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> WebhookDelivery {
        try await write { (db) throws(StoreError) in
            try db.requireActive(id, in: project)
            let data = WebhookEventData().with("webhook", id.value).json
            let delivery = try db.insertDelivery(.test, data: data, occurredAt: at, in: project, to: id, at: at)
            db.audit("webhook.tested", "project \(project)", detail: "webhook \(id)", by: manager, at: at)
            return try db.delivery(delivery)
        }
    }

    /// Returns a page of a webhook's deliveries, newest first.
    ///
    /// - Parameter before: The last delivery of the previous page.
    package func deliveries(
        to id: WebhookID, of project: ProjectID, before: WebhookDeliveryID?, limit: Int
    ) async throws(StoreError) -> [WebhookDelivery] {
        try await read { (db) throws(StoreError) in
            _ = try db.webhook(id, in: project)
            return try db.fetchAll(
                """
                SELECT \(WebhookDelivery.columns) FROM webhook_delivery d
                WHERE d.webhook = $1 AND d.id < $2 ORDER BY d.id DESC LIMIT $3
                """, id, before?.value ?? Int64.max, limit)
        }
    }

    /// Queues a delivery again with the same payload, whatever its state.
    ///
    /// - Throws: `.conflict` if the webhook is paused or disabled.
    package func redeliver(
        _ delivery: WebhookDeliveryID, to id: WebhookID, of project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> WebhookDelivery {
        try await write { (db) throws(StoreError) in
            try db.requireActive(id, in: project)
            let changed = try db.run(
                """
                UPDATE webhook_delivery SET state = 'pending', attempts = 0, due_at = $3 WHERE id = $1 AND webhook = $2
                """, delivery, id, at)
            guard changed == 1 else { throw StoreError(.notFound, "The webhook has no delivery \(delivery).") }
            db.audit("webhook.redelivered", "project \(project)", detail: "delivery \(delivery)", by: manager, at: at)
            return try db.delivery(delivery)
        }
    }
}

/// The changes to a webhook that the revocation log records.
enum WebhookStep: String {
    case deleted, paused, resumed
}

extension WebhookStore.Transaction {
    fileprivate func record(_ step: WebhookStep, of webhook: Webhook, at: Timestamp) throws(StoreError) {
        try recordRevocations(
            [Revocation(.webhook, webhook.id, createdAt: webhook.createdAt, details: [step.rawValue])], at: at)
    }

    fileprivate func webhook(_ id: WebhookID, in project: ProjectID) throws(StoreError) -> Webhook {
        try fetchOne(
            "SELECT \(Webhook.columns) FROM webhook w WHERE w.id = $1 AND w.project = $2", id, project,
            or: StoreError(.notFound, "The project has no webhook \(id)."))
    }

    fileprivate func delivery(_ id: WebhookDeliveryID) throws(StoreError) -> WebhookDelivery {
        try fetchOne("SELECT \(WebhookDelivery.columns) FROM webhook_delivery d WHERE d.id = $1", id)
    }

    fileprivate func requireActive(_ id: WebhookID, in project: ProjectID) throws(StoreError) {
        guard try webhook(id, in: project).isActive else {
            throw StoreError(.conflict, "The webhook is paused or disabled; resume it first.")
        }
    }

    fileprivate func set(_ webhook: Webhook, isActive: Bool, by manager: UserID, at: Timestamp) throws(StoreError) {
        let pausedAt: Timestamp? = isActive ? nil : at
        try run(
            """
            UPDATE webhook SET paused_at = $2, disabled_at = NULL, disabled_because = NULL, failing_since = NULL
            WHERE id = $1
            """, webhook.id, pausedAt)
        try record(isActive ? .resumed : .paused, of: webhook, at: at)
        audit(
            isActive ? "webhook.resumed" : "webhook.paused", "project \(webhook.project)",
            detail: "webhook \(webhook.id)", by: manager, at: at)
    }
}

extension Set<WebhookEvent> {
    /// The space-separated event names, in declaration order. They are stored with a space at each end, so that
    /// `LIKE '% name %'` finds any of them.
    fileprivate var names: String {
        WebhookEvent.allCases.filter(contains).map(\.rawValue).joined(separator: " ")
    }

    fileprivate init(names: String) {
        self.init(names.split(separator: " ").compactMap { WebhookEvent(rawValue: String($0)) })
    }
}

extension Webhook: RowRecord {
    /// Columns of `webhook w`.
    static let columns: ColumnList = """
        w.id, w.project, w.url, w.events, w.created_at, w.paused_at, \(Disabling.columns)
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), url: row.next(), events: Set(names: row.next()), createdAt: row.next(),
            pausedAt: row.next(), disabled: row.next())
    }
}

extension Webhook.Disabling: RowRecord {
    /// Columns of `webhook w`.
    static let columns: ColumnList = "w.disabled_at, w.disabled_because"

    init(row: inout Row) throws(StoreError) {
        try self.init(at: row.next(), reason: row.next())
    }
}

extension WebhookDelivery: RowRecord {
    /// Columns of `webhook_delivery d`.
    static let columns: ColumnList = """
        d.id, d.event, d.payload, d.state, d.attempts, d.status, d.failure, d.created_at, d.due_at
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), event: row.next(), payload: row.next(), state: row.next(), attempts: row.next(),
            status: row.next(), failure: row.next(), createdAt: row.next(), dueAt: row.next())
    }
}
