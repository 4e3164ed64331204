/// Experts' work: reading and searching answers, adjudication, groups and spot checks.
package struct ReviewStore: Store {
    struct Transaction: ChunkContextReading, LeaseEnding { let connection: any Connection }

    let database: StoreDatabase
}
