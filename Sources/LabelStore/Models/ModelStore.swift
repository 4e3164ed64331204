/// Connected models, their runs and predictions, and accepting predictions as labels.
package struct ModelStore: Store {
    struct Transaction: PredictionWriting, TaskDeciding { let open: OpenTransaction }

    let database: StoreDatabase
}
