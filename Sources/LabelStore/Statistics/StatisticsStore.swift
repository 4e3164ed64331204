/// Counts and samples for reports on progress, quality and models. It changes nothing.
package struct StatisticsStore: Store {
    struct Transaction: ProjectReading { let connection: any Connection }

    let database: StoreDatabase
}
