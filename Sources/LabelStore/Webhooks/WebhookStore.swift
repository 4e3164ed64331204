/// Webhooks and the delivery of their messages.
package struct WebhookStore: Store {
    struct Transaction: AuditLogging, ProjectReading { let open: OpenTransaction }

    let database: StoreDatabase
}
