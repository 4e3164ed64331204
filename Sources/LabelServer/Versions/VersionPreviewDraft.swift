import LabelServices

/// The options for freezing a version, and the conditions of an export from it.
struct VersionPreviewDraft: Decodable, Sendable {
    let version: VersionDraft
    /// Conditions on the label that must all hold, such as `verdict=pass`, `tone=4|5` or `tone>=4`. An empty list keeps
    /// every row.
    let keep: [String]?

    private enum Key: CodingKey {
        case keep
    }

    init(from decoder: any Decoder) throws {
        version = try VersionDraft(from: decoder)
        keep = try decoder.container(keyedBy: Key.self).decodeIfPresent([String].self, forKey: .keep)
    }
}
