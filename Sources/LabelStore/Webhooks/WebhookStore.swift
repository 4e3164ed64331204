/// Webhooks and the delivery of their messages.
package struct WebhookStore: Store {
    struct Transaction: AuditLogging, ProjectReading { let connection: any Connection }

    let database: StoreDatabase
}
