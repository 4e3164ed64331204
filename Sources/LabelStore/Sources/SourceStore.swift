/// Uploads and imported tables, their chunks, and the tasks that they create.
package struct SourceStore: Store {
    struct Transaction: ChunkContextReading, JobEnding, Leasing, PredictionWriting, RevocationRecording,
        TaskReserving
    { let connection: any Connection }

    let database: StoreDatabase
}
