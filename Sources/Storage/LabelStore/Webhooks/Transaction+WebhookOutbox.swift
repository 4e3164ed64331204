internal import QuorumCore
internal import ServiceRecords

extension WebhookEnqueuing {
    /// Adds an event to the outbox of each subscribed webhook, in the transaction that causes it. If a webhook is being
    /// deleted, this waits and then skips it.
    func enqueueWebhookEvent(
        _ event: WebhookEvent, in project: ProjectID, _ data: WebhookEventData, at: Timestamp
    ) throws(StoreError) {
        guard try mayHave(.webhooks, in: project) else { return }
        try run(
            """
            INSERT INTO webhook_outbox (webhook, event, data, at)
            SELECT w.id, $2, $3, $4 FROM webhook w
            WHERE w.project = $1 AND \(Webhook.isListening(for: "$5", dialect))
            \(dialect.forKeyShare)
            """, project, event.rawValue, data.json, at, event.pattern)
    }

    func isSubscribed(_ project: ProjectID, to event: WebhookEvent) throws(StoreError) -> Bool {
        try exists(
            "SELECT 1 FROM webhook w WHERE w.project = $1 AND \(Webhook.isListening(for: "$2", dialect))", project,
            event.pattern
        )
    }

    func projects(subscribedTo event: WebhookEvent) throws(StoreError) -> [ProjectID] {
        try fetchAll(
            """
            SELECT DISTINCT w.project FROM webhook w JOIN project p ON p.id = w.project
            WHERE p.deleted_at IS NULL AND \(Webhook.isListening(for: "$1", dialect))
            """, event.pattern)
    }

    /// Queues an event if the task became settled or contested.
    func enqueueWebhookEvent(
        _ state: TaskState, of task: TaskID, in project: ProjectID, at: Timestamp
    ) throws(StoreError) {
        let event: WebhookEvent
        switch state {
        case .settled: event = .taskSettled
        case .contested: event = .taskContested
        case .open, .discarded: return
        }
        try enqueueWebhookEvent(event, in: project, WebhookEventData().with("task", task.value), at: at)
    }
}

extension Webhook {
    /// SQL condition: `webhook w` is active and subscribes to the event whose `pattern` the placeholder stands for.
    fileprivate static func isListening(for placeholder: String, _ dialect: Dialect) -> String {
        // SQLite compiles a statement again whenever the pattern of a `LIKE` is bound.
        "w.disabled_at IS NULL AND w.paused_at IS NULL AND \(dialect.text("w.events", contains: placeholder))"
    }
}

extension WebhookEvent {
    /// `webhook.events` has a space on both sides of each name, so this matches whole names.
    fileprivate var pattern: String { " \(rawValue) " }
}
