extension Schema {
    /// Allows the action that replaces a spelling.
    static func v88SpellingActions(_ db: any Connection) throws(StoreError) {
        let actions = "'discard', 'label', 'more_votes', 'serve_again'"
        try replaceConstraint(
            "CHECK (action IN (\(actions)))", named: "task_action_action_check", of: "task_action",
            by: "CHECK (action IN (\(actions), 'replace_spelling'))", db)
    }
}
