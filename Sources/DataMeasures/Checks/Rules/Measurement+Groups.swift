extension Measurement {
    /// The measurement of a check whose values list one entry for several findings, such as one for each broken rule.
    ///
    /// - Parameter groups: The first finding of a group has the values of its entry. No group may be empty.
    init(listingGroups groups: [[Finding]], overview: String, exampleLimit: Int, rows: (() -> [FlaggedRow])? = nil) {
        self.init(listing: groups.flatMap(\.self), overview: overview, exampleLimit: exampleLimit, rows: rows)
        let entries = groups.map { $0[0].with(examples: $0.flatMap(\.examples)) }
        let listed = Measurement(listing: entries, overview: overview, exampleLimit: exampleLimit)
        (values, examples) = (listed.values, listed.examples)
    }
}
