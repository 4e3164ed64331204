/// Reading and verifying the audit log.
package struct AuditStore: Store {
    struct Transaction: AuditLogging { let connection: any Connection }

    let database: StoreDatabase
}
