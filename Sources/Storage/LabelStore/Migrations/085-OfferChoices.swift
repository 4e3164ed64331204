extension Schema {
    /// Records how many budgets shared the risk of an offer's look.
    static func v85OfferChoices(_ dialect: Dialect) -> [String] {
        ["ALTER TABLE offer ADD COLUMN choices \(dialect.integer) NOT NULL DEFAULT 1 CHECK (choices > 0)"]
    }
}
