extension Schema {
    /// Records how far the built-in model's current training is.
    static func v97ClassifierProgress(_ db: any Connection) throws(StoreError) {
        try db.run("ALTER TABLE classifier ADD COLUMN progress \(db.dialect.real)")
    }
}
