/// The queue of background jobs.
package struct JobStore: Store {
    struct Transaction: JobEnding, ProjectReading { let connection: any Connection }

    let database: StoreDatabase
}
