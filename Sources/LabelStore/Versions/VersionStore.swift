/// Frozen versions, their tags, and the exports that were made of them.
package struct VersionStore: Store {
    struct Transaction: AuditLogging, ExportTracing, ProjectReading, WebhookEnqueuing { let open: OpenTransaction }

    let database: StoreDatabase
}
