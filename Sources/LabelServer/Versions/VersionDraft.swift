/// The options for freezing a dataset version (an immutable snapshot of the labeled tasks), before validation.
struct VersionDraft: Decodable, Sendable {
    struct Ratios: Decodable, Sendable {
        let train: Double
        let validation: Double
        let test: Double
    }

    let ratios: Ratios?
    let seed: Seed?
    let includeGold: Bool?
    /// Freezes only the settled tasks that match.
    var filter: TaskFilterJSON?
}
