package import QuorumCore
package import ServiceRecords

/// A claimed delivery with everything needed to send it.
package struct WebhookMessage: Sendable, Hashable {
    package let webhook: WebhookID
    package let url: String
    package let secret: String
    /// Its attempt count includes the current attempt.
    package let delivery: WebhookDelivery
}

extension WebhookMessage: RowRecord {
    /// Columns of `webhook w` and `webhook_delivery d`.
    static let columns: ColumnList = "w.id, w.url, w.secret, \(WebhookDelivery.columns)"

    init(row: inout Row) throws(StoreError) {
        try self.init(webhook: row.next(), url: row.next(), secret: row.next(), delivery: row.next())
    }
}

/// The result of a delivery attempt.
package struct WebhookOutcome: Sendable, Hashable {
    /// The HTTP status, or nil if there was no response.
    package let status: Int?
    /// A user-facing error message, or nil on success.
    package let failure: Message?
    /// The minimum delay that the receiver asked for, if any.
    package let retryAfter: Duration?

    package init(status: Int?, failure: Message?, retryAfter: Duration? = nil) {
        self.status = status
        self.failure = failure
        self.retryAfter = retryAfter
    }
}

private enum WebhookRules {
    /// The delay before each retry, from the Standard Webhooks specification.
    static let retryDelays: [Duration] = [
        .seconds(5), .seconds(300), .seconds(1800), .seconds(7200), .seconds(18_000), .seconds(36_000),
        .seconds(50_400), .seconds(72_000), .seconds(86_400),
    ]
    /// The upper limit for a receiver's `Retry-After`.
    static let maxRetryAfter: Duration = .seconds(86_400)
    /// A webhook is disabled after failing for this long.
    static let maxFailureDuration: Duration = .seconds(5 * 86_400)
    static let retention: Duration = .seconds(30 * 86_400)
    /// The maximum number of events in one delivery.
    static let maxBatchSize = 500
    /// 410 Gone disables a webhook immediately.
    static let goneStatus = 410
}

extension WebhookStore {
    /// Turns outbox events into deliveries, and deletes finished deliveries older than 30 days.
    ///
    /// - Returns: The number of new deliveries.
    package func drainWebhookOutbox(at: Timestamp) async throws(StoreError) -> Int {
        try await write { (db) throws(StoreError) in
            let oldest = Timestamp(milliseconds: at.milliseconds - Int64(WebhookRules.retention / .milliseconds(1)))
            try db.run("DELETE FROM webhook_delivery WHERE created_at < $1 AND state <> 'pending'", oldest)
            var count = 0
            for row in try db.all(
                """
                SELECT w.id, w.project FROM webhook w
                WHERE EXISTS (SELECT 1 FROM webhook_outbox o WHERE o.webhook = w.id)
                ORDER BY w.id \(db.dialect.forUpdateSkippingLocked)
                """)
            {
                let (webhook, project) = try row.decode(WebhookID.self, ProjectID.self)
                count += try db.drainOutbox(of: webhook, in: project, at: at)
            }
            return count
        }
    }

    /// Claims the most overdue delivery for the duration of `lease`. Returns nil if none is due.
    package func claimWebhookMessage(for lease: Duration, at: Timestamp) async throws(StoreError) -> WebhookMessage? {
        try await write { (db) throws(StoreError) in
            let id: WebhookDeliveryID? = try db.fetchFirst(
                """
                SELECT d.id FROM webhook_delivery d
                WHERE d.state = 'pending' AND d.due_at <= $1
                    AND EXISTS (SELECT 1 FROM webhook w JOIN project p ON p.id = w.project
                                WHERE w.id = d.webhook AND w.disabled_at IS NULL AND w.paused_at IS NULL
                                    AND p.deleted_at IS NULL)
                ORDER BY d.due_at, d.id LIMIT 1 \(db.dialect.forUpdateSkippingLocked)
                """, at)
            guard let id else { return nil }
            try db.run(
                "UPDATE webhook_delivery SET attempts = attempts + 1, due_at = $2 WHERE id = $1", id,
                at.advanced(by: lease))
            return try db.fetchOne(
                """
                SELECT \(WebhookMessage.columns)
                FROM webhook_delivery d JOIN webhook w ON w.id = d.webhook WHERE d.id = $1
                """, id)
        }
    }

    /// Records the result of a delivery attempt.
    ///
    /// A failed delivery is retried with backoff, honouring `Retry-After`, for up to ten attempts. Test deliveries are
    /// not retried. A webhook is disabled if it responds with 410 or fails for five days.
    package func record(_ outcome: WebhookOutcome, of message: WebhookMessage, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let attempts = message.delivery.attempts
            let isLastAttempt = message.delivery.event == .test || attempts > WebhookRules.retryDelays.count
            let requestedDelay = min(outcome.retryAfter ?? .zero, WebhookRules.maxRetryAfter)
            let delay = isLastAttempt ? nil : max(WebhookRules.retryDelays[attempts - 1], requestedDelay)
            let isDisabled = try db.isDisabled(message.webhook)
            let state: WebhookDelivery.State =
                if outcome.failure == nil { .delivered } else if isLastAttempt || isDisabled { .failed } else {
                    .pending
                }
            let changed = try db.run(
                """
                UPDATE webhook_delivery SET state = $3, status = $4, failure = $5, due_at = $6
                WHERE id = $1 AND attempts = $2
                """, message.delivery.id, attempts, state.rawValue, outcome.status, outcome.failure?.stored,
                state == .pending ? at.advanced(by: delay ?? .zero) : at)
            // Another sender has claimed the delivery, or it was queued for redelivery.
            guard changed == 1 else { return }
            guard let failure = outcome.failure else {
                try db.run("UPDATE webhook SET failing_since = NULL WHERE id = $1", message.webhook)
                return
            }
            let isGone = outcome.status == WebhookRules.goneStatus
            guard isGone || message.delivery.event != .test else { return }
            // A failure at an old URL must not count against the current one.
            let isSameURL = try db.exists(
                "SELECT 1 FROM webhook WHERE id = $1 AND url = $2", message.webhook, message.url)
            guard isSameURL else { return }
            try db.recordFailure(failure, isGone: isGone, of: message.webhook, at: at)
        }
    }
}

extension WebhookStore.Transaction {
    /// Turns a webhook's oldest events into deliveries. Task events of the same type share one delivery.
    ///
    /// - Returns: The number of deliveries created.
    fileprivate func drainOutbox(of webhook: WebhookID, in project: ProjectID, at: Timestamp) throws(StoreError) -> Int
    {
        let rows = try all(
            "SELECT id, event, data, at FROM webhook_outbox WHERE webhook = $1 ORDER BY id LIMIT $2", webhook,
            WebhookRules.maxBatchSize)
        var batches: [WebhookEvent: (data: [String], last: Timestamp)] = [:]
        var messages: [(WebhookEvent, data: String, Timestamp)] = []
        for row in rows {
            let (id, event, data, at) = try row.decode(Int64.self, WebhookEvent.self, String.self, Timestamp.self)
            if event.isBatched {
                batches[event, default: ([], at)].data.append(data)
                batches[event]?.last = at
            } else {
                messages.append((event, data, at))
            }
            try run("DELETE FROM webhook_outbox WHERE id = $1", id)
        }
        for (event, batch) in batches.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            messages.append((event, "{\"tasks\":[\(batch.data.joined(separator: ","))]}", batch.last))
        }
        for (event, data, time) in messages {
            try insertDelivery(event, data: data, occurredAt: time, in: project, to: webhook, at: at)
        }
        return messages.count
    }

    /// Creates a delivery that is due immediately.
    @discardableResult
    func insertDelivery(
        _ event: WebhookEvent, data: String, occurredAt time: Timestamp, in project: ProjectID, to webhook: WebhookID,
        at: Timestamp
    ) throws(StoreError) -> WebhookDeliveryID {
        let payload =
            "{\"type\":\"\(event.rawValue)\",\"timestamp\":\"\(time.iso8601)\","
            + "\"project\":\(project),\"data\":\(data)}"
        return try fetchOne(
            """
            INSERT INTO webhook_delivery (webhook, event, payload, state, created_at, due_at)
            VALUES ($1, $2, $3, 'pending', $4, $4) RETURNING id
            """, webhook, event.rawValue, payload, at)
    }

    fileprivate func isDisabled(_ webhook: WebhookID) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM webhook WHERE id = $1 AND disabled_at IS NOT NULL", webhook)
    }

    fileprivate func recordFailure(
        _ failure: Message, isGone: Bool, of webhook: WebhookID, at: Timestamp
    ) throws(StoreError) {
        let row = try first(
            """
            UPDATE webhook SET failing_since = COALESCE(failing_since, $2) WHERE id = $1 AND disabled_at IS NULL
            RETURNING failing_since, project
            """, webhook, at)
        guard let (failingSince, project) = try row?.decode(Timestamp.self, ProjectID.self) else { return }
        let hasFailedTooLong = failingSince.advanced(by: WebhookRules.maxFailureDuration) <= at
        guard isGone || hasFailedTooLong else { return }
        let reason: Message =
            isGone ? "The address answered that it is gone (410)." : "Every delivery failed for five days: \(failure)"
        try run("UPDATE webhook SET disabled_at = $2, disabled_because = $3 WHERE id = $1", webhook, at, reason.stored)
        try run("DELETE FROM webhook_outbox WHERE webhook = $1", webhook)
        try run("UPDATE webhook_delivery SET state = 'failed' WHERE webhook = $1 AND state = 'pending'", webhook)
        audit("webhook.disabled", "project \(project)", detail: "webhook \(webhook)", by: nil, at: at)
    }
}
