extension ErasureStore.Transaction {
    /// The first names, and how many there are if that is not all.
    static func listing(_ names: [String], max limit: Int) -> String {
        names.prefix(limit).joined(separator: ", ") + (names.count > limit ? ", … (\(names.count))" : "")
    }
}
