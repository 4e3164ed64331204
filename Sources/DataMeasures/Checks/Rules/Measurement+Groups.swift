extension Measurement {
    /// The measurement of a check whose groups of findings share its examples equally, such as one group for each rule.
    ///
    /// - Parameter groups: No group may be empty.
    init(listingGroups groups: [[Finding]], overview: String, exampleLimit: Int, rows: (() -> [FlaggedRow])? = nil) {
        self.init(listing: groups.flatMap(\.self), overview: overview, exampleLimit: exampleLimit, rows: rows)
        let entries = groups.map { $0[0].with(examples: $0.flatMap(\.examples)) }
        examples = Measurement(listing: entries, overview: overview, exampleLimit: exampleLimit).examples
    }
}
