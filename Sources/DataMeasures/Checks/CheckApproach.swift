/// How a check's result depends on the rows that the check looks at.
enum CheckApproach: String, Sendable {
    /// The check looks for faulty rows. A sample would miss most of them, so the check reads every row, or reports a
    /// `SearchGap`. A search may learn what is usual from a sample.
    case search
    /// The check measures a property of all rows together, which a random sample shows as well.
    case estimate
}
