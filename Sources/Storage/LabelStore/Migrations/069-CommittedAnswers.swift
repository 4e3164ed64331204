extension Schema {
    /// Keeps the answers that a person gave before they were shown other people's texts.
    static func v69CommittedAnswers(_ dialect: Dialect) -> [String] {
        ["ALTER TABLE assignment ADD COLUMN committed TEXT"]
    }
}
